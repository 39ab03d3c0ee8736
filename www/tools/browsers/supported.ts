// The supported browsers. The build's target, the lint and the advice to users all derive from this.

/** The oldest supported versions. Chromium 109 and Firefox 115 are the last ones for Windows 7. */
const CHROMIUM = "109";
const FIREFOX = "115";
const SAFARI = "16.4";

/** The oldest supported version of each browser, under its name in MDN's data. */
export const OLDEST_VERSIONS = {
  chrome: CHROMIUM,
  chrome_android: CHROMIUM,
  edge: CHROMIUM,
  firefox: FIREFOX,
  firefox_android: FIREFOX,
  safari: SAFARI,
  safari_ios: SAFARI,
};

/** The same versions for Vite, which lowers the syntax of scripts and style sheets. */
export const BUILD_TARGET: string[] = [
  `chrome${CHROMIUM}`,
  `edge${CHROMIUM}`,
  `firefox${FIREFOX}`,
  `safari${SAFARI}`,
  `ios${SAFARI}`,
];

/** The sentence that names the browsers to users. The manual has the English one too. */
export const REQUIREMENT = {
  en: `Zablab needs Chrome or Edge ${CHROMIUM}, Firefox ${FIREFOX}, Safari or iOS ${SAFARI}, or a later version.`,
  "zh-CN": `Zablab需要Chrome或Edge ${CHROMIUM}、Firefox ${FIREFOX}、Safari或iOS ${SAFARI}，或更新的版本。`,
};
