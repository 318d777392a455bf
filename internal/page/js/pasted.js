// Repairs an address that was copied from a sentence.

/**
 * Removes the punctuation from the end of a name. The browser percent-encodes quotes, brackets and all that is not ASCII.
 * @param {string} part the query or the fragment of an address, which must not end in a packed value
 */
export const withoutPunctuation = part => part.replace(/(?:%[0-9a-f]{2}|[^\w%])+$/i, "");
