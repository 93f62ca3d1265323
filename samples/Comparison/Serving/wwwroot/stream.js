// Keeps a page connected. A sleeping device can lose its event stream without an error, so it opens a new one whenever it wakes.
const RETRY_MS = 3000;

/** An EventSource fails in the same way after a rejection and after some network errors. Only the status code distinguishes them. */
async function isRejected(url) {
  try {
    const response = await fetch(url);
    await response.body?.cancel();
    return response.status === 204;
  } catch {
    return false;
  }
}

/** Delivers each state, and returns a function that ends the subscription. Only a phone can be rejected. */
export function subscribe(url, { onState, onLost, onRejected }) {
  // The oldest stream is first.
  const streams = [];
  const isNewest = stream => stream === streams.at(-1);

  function closeOldest(count) {
    for (const stream of streams.splice(0, count)) stream.close();
  }

  function open() {
    const stream = new EventSource(url);
    streams.push(stream);
    stream.onmessage = message => {
      // Closing them any earlier would make this phone look disconnected for a moment.
      closeOldest(streams.indexOf(stream));
      onState(JSON.parse(message.data));
    };
    stream.onerror = () => recover(stream);
  }

  async function recover(stream) {
    if (!isNewest(stream)) return;
    onLost();

    // The server limits the connections of a phone, so hidden tabs that reconnect would displace the visible one.
    if (document.hidden) {
      stream.close();
      return;
    }
    if (stream.readyState !== EventSource.CLOSED) return;

    // After a network error, the phone must keep its identity, because joining again would give it a second vote.
    if (await isRejected(url) && isNewest(stream)) {
      onRejected();
      return;
    }
    setTimeout(() => {
      if (isNewest(stream)) open();
    }, RETRY_MS);
  }

  function openIfVisible() {
    if (!document.hidden) open();
  }

  document.addEventListener('visibilitychange', openIfVisible);
  open();
  return () => {
    document.removeEventListener('visibilitychange', openIfVisible);
    closeOldest(streams.length);
  };
}
