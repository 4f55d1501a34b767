export { AccessPage } from "./access-page";
export { ApplicationsPage } from "./applications-page";
export { OnboardingPage } from "./onboarding-page";
export { WelcomePage } from "./welcome-page";
