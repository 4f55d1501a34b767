/** Code that a channel can be read without: loaded in one piece once its messages show. */
export { Outgoing } from "../files/outgoing";
export { Actions, askToRemove } from "./actions";
export { Complaint } from "./complaint";
export { Reactors } from "./reactors";
