// Starts the service worker that stores the site in the browser.

/**
 * Returns a sentence about whether the site now works offline.
 *
 * @param {string} root the way from the page to the site's directory
 */
export async function keepOffline(root = "") {
  if (!isSecureContext || location.protocol === "file:") return "A browser stores the site only if its address has HTTPS.";
  try {
    const {installing} = await navigator.serviceWorker.register(`${root}service-worker.js`);
    while (installing && installing.state !== "activated") {
      if (installing.state === "redundant") return "The site could not be stored: a file is missing, or there is no room.";
      await new Promise(changed => installing.addEventListener("statechange", changed, {once: true}));
    }
    document.documentElement.dataset.offline = "yes";
    return "The site is stored in this browser, and works without a network.";
  } catch {
    return "This browser does not store the site, as in a private window.";
  }
}
