// Shows the key of a group's election, in the same form as ElectionNames.Display on the server. Requests use the stored name.

const ENCODED = /^([\w.-]+)~((?:[a-z0-9.-]|_[0-9a-f]{2})+)$/;
const HASHED = /^([\w.-]+)~__([0-9a-f]{12})[0-9a-f]{52}$/;

// Characters that are invisible or look like a space, or that end the quotes or start a substitution in a shell.
const MISLEADING = /["'`$!\u2018-\u201e\p{C}]|(?! )\p{Z}/gu;

const escaped = key => key.replaceAll('\\', '\\\\')
  .replace(MISLEADING, character => `\\u{${character.codePointAt(0).toString(16).padStart(2, '0')}}`);

/** Returns tenant["Acme"] for tenant~_41cme, and tenant[#cdb4ee2aea69] for a hashed key. Any other name is returned unchanged. */
export function displayName(name) {
  const hashed = HASHED.exec(name);
  if (hashed) {
    return `${hashed[1]}[#${hashed[2]}]`;
  }
  const encoded = ENCODED.exec(name);
  if (!encoded || !encoded[2].includes('_')) {
    return name;
  }
  try {
    return `${encoded[1]}["${escaped(decodeURIComponent(encoded[2].replaceAll('_', '%')))}"]`;
  } catch {
    return name; // The bytes are not UTF-8, so no key has this name.
  }
}
