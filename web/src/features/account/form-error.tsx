export function FormError({ text }: { text: string | undefined }) {
  return (
    <p role="alert" className="wrong" hidden={!text}>
      {text}
    </p>
  );
}
