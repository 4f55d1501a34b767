import qrcode from "qrcode-generator";
import { memo } from "react";

/** Black on white with a margin of four modules, in every theme, as scanners need it. */
export const QrCode = memo(({ text, label }: { text: string; label: string }) => {
  const code = qrcode(0, "M");
  code.addData(text);
  code.make();
  const places = [...Array(code.getModuleCount()).keys()];
  const path = places.flatMap((y) => places.filter((x) => code.isDark(y, x)).map((x) => `M${x + 4} ${y + 4}h1v1h-1z`));
  const side = places.length + 8;
  return (
    <svg
      className="two-step-qr"
      role="img"
      aria-label={label}
      viewBox={`0 0 ${side} ${side}`}
      shapeRendering="crispEdges"
    >
      <rect width={side} height={side} fill="#fff" />
      <path d={path.join("")} fill="#000" />
    </svg>
  );
});
