import type { Id } from "../../../core/model/types";
import { lazy } from "../../../ui/boundary";
import { openDialog } from "../../../ui/dialog-host";

const Review = lazy(async () => (await import("./review")).Review);

export const openReview = (guild: Id) => openDialog((close) => <Review guild={guild} onClose={close} />);
