// The pace of playback at 1×: the animation plus the pauses for reading.
import { expect, test } from "vitest";

import { readingTime } from "../../src/i18n/caption";
import { LANGUAGES } from "../../src/i18n/language";
import { setLanguage } from "../../src/i18n/t.svelte";
import { Lab } from "../../src/engine/model/lab.svelte";
import { actionsOf, DEFAULT, scriptOf } from "../../src/engine/model/setups/presets";
import { realPort } from "../support/real";

test.each(LANGUAGES)(
  "the first visit has a serving leader after about 20 s in %s",
  async (language) => {
    await setLanguage(language);
    const lab = new Lab(realPort());
    await lab.opener.open(scriptOf(DEFAULT), actionsOf(DEFAULT));
    let pausesMs = 0;
    while (lab.picture?.frame.mark !== "established" && (await lab.player.stepForward())) {
      const { picture } = lab;
      if (picture?.narrated?.position === lab.cursor.position) pausesMs += readingTime(picture);
    }
    const seconds = (lab.displayNow + pausesMs) / 1000;
    expect(seconds).toBeGreaterThan(16);
    expect(seconds).toBeLessThan(25);
    lab.dispose();
  },
);
