/** Imports every `src/features/NAME/mount.tsx`. The build writes it. */
declare module "mounts";
