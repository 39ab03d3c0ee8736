import { spareCore } from "../../engine/model/reruns/spare-simulator";
import type { Variables } from "../../engine/types";

/** Returns the link of the same run, with its cursor just before its first fault. */
export async function linkBeforeFault(link: string, core = spareCore()): Promise<string> {
  try {
    const { branch, length } = (await core.ask({ do: "open", link })).view;
    const { data = "" } = await core.ask({ do: "variables", branch, position: length });
    const [fault] = (JSON.parse(data) as Variables).faults;
    if (!fault) return link;

    await core.ask({ do: "seek", branch, position: fault.first - 1 });
    return (await core.ask({ do: "export", as: "zlab" })).data ?? link;
  } finally {
    core.close();
  }
}
