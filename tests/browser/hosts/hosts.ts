// Three hosts on a bridge, each a network namespace with one server.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { BINARY } from "../ensemble";

export type Program = "zablab" | "zookeeper";

export const IDS = [1, 2, 3];
const BRIDGE = "zoo";
const JVM_FLAGS = [
  "-Xmx192m",
  "-XX:+UseSerialGC",
  "-XX:TieredStopAtLevel=1",
  "-Dzookeeper.admin.enableServer=false",
];

const ipOf = (id: number): string => `10.77.0.${id}`;
export const addressOf = (id: number): string => `${ipOf(id)}:2181`;

async function run(line: string): Promise<void> {
  const [program = "", ...args] = line.split(" ");
  await promisify(execFile)(program, args);
}

/** Starts the bridge. The whole test must have a network namespace of its own. */
export async function createNetwork(): Promise<void> {
  const routes = (await readFile("/proc/net/route", "utf8")).trim().split("\n").slice(1);
  if (routes.length > 0) throw new Error("run these tests as root under `unshare --net`");
  await run("ip link set lo up");
  await run(`ip link add ${BRIDGE} up type bridge`);
  await run(`ip address add ${ipOf(254)}/24 dev ${BRIDGE}`);
}

function commandOf(program: Program, config: string): string[] {
  if (program === "zablab") return [BINARY, "serve", config];
  const jars = process.env["ZK_JARS"];
  if (!jars) throw new Error("ZK_JARS must be the class path of ZooKeeper");
  const main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
  return ["java", ...JVM_FLAGS, "-cp", jars, main, config];
}

export class Host {
  readonly #id: number;
  readonly #program: Program;
  readonly #directory: string;
  /** Keeps the namespace while the server is down. It ends with its input. */
  readonly #holder: ChildProcess;
  #server: ChildProcess | undefined;

  private constructor(id: number, program: Program, directory: string, holder: ChildProcess) {
    this.#id = id;
    this.#program = program;
    this.#directory = directory;
    this.#holder = holder;
  }

  static async create(id: number, program: Program): Promise<Host> {
    const directory = await mkdtemp(join(tmpdir(), "zablab-host-"));
    const lines = [
      "tickTime=2000",
      "initLimit=10",
      "syncLimit=5",
      "clientPort=2181",
      `dataDir=${directory}/data`,
      ...IDS.map((other) => `server.${other}=${ipOf(other)}:2888:3888`),
    ];
    await mkdir(join(directory, "data"));
    await writeFile(join(directory, "data/myid"), String(id));
    await writeFile(join(directory, "zoo.cfg"), lines.join("\n"));

    const holder = spawn("unshare", ["--net", "sh", "-c", "echo; exec cat"]);
    await once(holder.stdout, "data");
    const inside = `nsenter --net --target ${holder.pid} ip`;
    await run(`ip link add host${id} type veth peer name eth0 netns ${holder.pid}`);
    await run(`ip link set host${id} master ${BRIDGE} up`);
    await run(`${inside} link set lo up`);
    await run(`${inside} link set eth0 address 02:00:00:00:00:0${id} up`);
    await run(`${inside} address add ${ipOf(id)}/24 dev eth0`);
    return new Host(id, program, directory, holder);
  }

  start(): void {
    const command = commandOf(this.#program, join(this.#directory, "zoo.cfg"));
    const inside = ["--net", "--target", String(this.#holder.pid)];
    this.#server = spawn("nsenter", [...inside, ...command], { stdio: "ignore" });
  }

  signal(name: "SIGSTOP" | "SIGCONT"): void {
    this.#server?.kill(name);
  }

  async kill(): Promise<void> {
    if (this.#server?.kill("SIGKILL")) await once(this.#server, "exit");
  }

  /** Without its cable, the host's packets vanish. */
  setCable(state: "up" | "down"): Promise<void> {
    return run(`ip link set host${this.#id} ${state}`);
  }

  async remove(): Promise<void> {
    await this.kill();
    await run(`ip link delete host${this.#id}`);
    this.#holder.kill();
    await rm(this.#directory, { recursive: true, force: true });
  }
}
