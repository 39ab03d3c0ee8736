// What a key has asked of the diagram, which may not be loaded yet.
export const asked = $state({ search: false });
