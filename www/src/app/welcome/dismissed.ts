// Remembers across visits that the user has finished or closed the welcome panel.
const STORAGE_KEY = "zablab.first";

export function dismissWelcome(): void {
  try {
    window.localStorage.setItem(STORAGE_KEY, "closed");
  } catch {
    // Without storage, the panel appears on every visit.
  }
}

export function isWelcomeDismissed(): boolean {
  try {
    return window.localStorage.getItem(STORAGE_KEY) !== null;
  } catch {
    return false;
  }
}
