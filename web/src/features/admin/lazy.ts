export { Administration } from "./administration";
export { ReportDialog } from "./report-dialog";
export { ReportsPage } from "./reports-page";
