export function Logo() {
  return (
    <div className="brand">
      <svg className="mark" viewBox="0 0 34 34" aria-hidden="true">
        <rect width="34" height="34" rx="9.5" />
        <path d="M23.5 8.8c-4.6-1.9-7.7.1-7.7 4.7v11.7M10.3 15.7h11.2" />
      </svg>
      flux
    </div>
  );
}
