// Records each text that is written to a live region, which a screen reader would speak.
() => {
  const REGIONS = '[aria-live], [role=status], [role=alert], [role=log], output';
  window.announcements = [];
  new MutationObserver(changes => {
    for (const { type, target, addedNodes } of changes) {
      const isText = type === 'characterData';
      const region = (isText ? target.parentElement : target)?.closest(REGIONS);
      if (!region?.checkVisibility() || region.ariaLive === 'off') continue;
      const written = isText ? [target] : [...addedNodes];
      window.announcements.push(...written.map(node => node.textContent.trim()).filter(Boolean));
    }
  }).observe(document.body, { subtree: true, childList: true, characterData: true });
}
