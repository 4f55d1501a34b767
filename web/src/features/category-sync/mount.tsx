import { lazy } from "../../ui/boundary";
import { mount } from "../slots/slots";
import { channelsToReview } from "./sync";

const ExposedBanner = lazy(async () => (await import("./banner")).ExposedBanner);

mount("strip", ExposedBanner, () => channelsToReview().length);
