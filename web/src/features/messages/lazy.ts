/** Code that a channel can be read without: loaded in one piece once its messages show. */
export { UploadProgress } from "../files/outgoing";
export { ActionError } from "./action-error";
export { Actions, confirmDelete } from "./actions";
export { Reactors } from "./reactors";
