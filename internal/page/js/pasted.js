// Repairs an address that was copied from a sentence, or to which another site has added its own parameters.

/** The site's query parameters. An address has at most one, which has no value. */
const ownParameters = ["course", "exercise", "answered", "finale"];

/**
 * Removes the punctuation from the end of a name. The browser percent-encodes quotes, brackets and all that is not ASCII.
 * @param {string} part the query or the fragment of an address, which must not end in a packed value
 */
const withoutPunctuation = part => part.replace(/(?:%[0-9a-f]{2}|[^\w%])+$/i, "");

/**
 * Reduces a query to the site's own parameter. A query without one stays, because the web server may need it.
 * @param {string} query
 */
function cleanQuery(query) {
  const own = query.split(/[?&]/).map(withoutPunctuation).find(parameter => ownParameters.includes(parameter));
  return own ? `?${own}` : query;
}

/**
 * Removes the parameters that were appended to a whole address. The site's own fragments escape both separators.
 * @param {string} fragment
 */
const cleanFragment = fragment => fragment.replace(/[?&].*/, "");

/** Rewrites the page's address as the site would have written it, so that other scripts can compare its parts as they are. */
export function cleanAddress() {
  const address = new URL(location.href);
  address.search = cleanQuery(address.search);
  address.hash = cleanFragment(address.hash);
  const isClean = address.search === location.search && address.hash === location.hash;
  if (!isClean) history.replaceState(history.state, "", address);
}

/** Returns the name with which the index's fragment starts: that of a screen, or of a part of one. Settings may follow it. */
export const addressedName = () => withoutPunctuation(location.hash.split(",")[0]).slice(1);
