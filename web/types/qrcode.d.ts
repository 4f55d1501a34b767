/** The part of Debian's node-qrcode-generator that is used. `build` says where it lies. */
declare module "qrcode-generator" {
  export default function qrcode(
    version: 0,
    correction: "M",
  ): {
    addData(text: string): void;
    make(): void;
    getModuleCount(): number;
    isDark(row: number, column: number): boolean;
  };
}
