// The recording that Real servers plays when there are no servers.
import { expect, test } from "vitest";

import { openFailover } from "../../src/real/live/recording/open-failover";
import { createRecordedLab } from "../../src/real/live/recording/recorded-lab";
import { defined } from "../support/defined";
import { realPort } from "../support/real";

test("it opens at the leader's crash, and replays to its end", async () => {
  const lab = createRecordedLab(realPort());
  const crash = defined(await openFailover(lab));
  const rolesAt = (position: number): unknown => {
    lab.player.seekPosition(position);
    return lab.picture?.servers.map(({ up }) => up?.role ?? "Down");
  };

  expect(lab.backend.stop?.reason ?? "end").toBe("end");
  expect(rolesAt(crash - 1)).toEqual(["Following", "Following", "Leading"]);
  expect(rolesAt(crash)).toEqual(["Following", "Following", "Down"]);
  expect(rolesAt(lab.backend.steps)).toEqual(["Following", "Leading", "Following"]);
  expect(lab.picture?.data.committed.get("/color")?.data).toBe("pink");
  lab.dispose();
});
