// The module that tools/messages.ts provides.
declare module "messages:index" {
  type Name = `${import("./language").Language}/${import("./fetch-messages").Part}`;
  const parts: Record<Name, () => Promise<{ default: import("./fetch-messages").Catalogue }>>;
  export default parts;
}
