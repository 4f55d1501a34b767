/** A draft that begins with this is sent without notifications. */
export const silentPrefix = "@silent ";
