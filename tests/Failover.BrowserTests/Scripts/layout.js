// Finds text on the lesson's page that overlaps other text or a plot, or that is cut off, and drawings outside their cards.
// Returns one sentence per problem.
() => {
  const TOLERANCE = 1;
  const problems = [];
  const isShown = element => element.checkVisibility({ checkVisibilityCSS: true });
  const overlap = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > TOLERANCE
    && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > TOLERANCE;
  const contains = (outer, inner) => inner.left >= outer.left - TOLERANCE && inner.right <= outer.right + TOLERANCE
    && inner.top >= outer.top - TOLERANCE && inner.bottom <= outer.bottom + TOLERANCE;

  // One entry per line of text. A line's rectangle includes the font's leading, so it is reduced to the height of the letters.
  const lines = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode, element = node.parentElement, text = node.data.trim();
    if (!text || element.closest('title, option, #announcer') || !isShown(element)) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    const half = .45 * parseFloat(getComputedStyle(element).fontSize) * (element.getScreenCTM?.().d ?? 1);
    for (const { left, right, top, bottom } of range.getClientRects())
      lines.push({ node, element, text, left, right, top: (top + bottom) / 2 - half, bottom: (top + bottom) / 2 + half });
  }

  // Only a narrow screen may scroll, and only vertically.
  const isNarrow = innerWidth <= 800 || (innerWidth <= 1000 && innerHeight <= 600);
  const screen = { left: 0, right: innerWidth, top: isNarrow ? -Infinity : 0, bottom: isNarrow ? Infinity : innerHeight };
  const curves = [...document.querySelectorAll('.plot .area, .answers svg')].filter(isShown).map(curve => curve.getBoundingClientRect());
  lines.forEach((line, index) => {
    for (const other of lines.slice(index + 1))
      if (other.node !== line.node && overlap(line, other)) problems.push(`"${line.text}" overlaps "${other.text}"`);
    if (curves.some(curve => overlap(line, curve))) problems.push(`"${line.text}" covers a plot`);
    const boxes = [screen];
    for (let parent = line.element; parent; parent = parent.parentElement)
      if (parent.matches('svg, button, th, td, section, article')) boxes.push(parent.getBoundingClientRect());
    if (!boxes.every(box => contains(box, line))) problems.push(`"${line.text}" is cut off`);
  });
  for (const drawing of [...document.querySelectorAll('.lane svg, .answers svg, .scene svg')].filter(isShown)) {
    const card = drawing.closest('.lane, .answers, .scene');
    if (!contains(card.getBoundingClientRect(), drawing.getBoundingClientRect())) problems.push(`a drawing overflows "${card.className}"`);
  }
  if (!lines.length) problems.push('there is no text');
  return problems;
}
