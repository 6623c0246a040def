// Layout checks. console.mjs runs this function in the page, so it must not use anything outside its own body.

/** Returns the layout problems of the page in a window that is `width` pixels wide. */
export function layoutProblems(width) {
  const problems = [];
  const name = (one) => `${one.tagName.toLowerCase()} "${one.textContent.trim().slice(0, 24)}"`;
  const boxOf = (one) => one.getBoundingClientRect();
  const visible = (selector, root = document) => [...root.querySelectorAll(selector)].filter((one) => boxOf(one).width > 0);

  if (document.body) {
    // A phone widens its viewport to fit the page, so innerWidth would hide an overflow.
    const wide = document.documentElement.scrollWidth;
    if (wide > width) problems.push(`is ${wide} px wide`);
    for (const one of visible('body *')) {
      const scrolls = ['auto', 'scroll'].includes(getComputedStyle(one).overflowX);
      if (scrolls && one.scrollWidth > one.clientWidth + 1) problems.push(`${name(one)} scrolls sideways`);
    }
  }
  for (const drawing of visible('svg')) {
    const frame = boxOf(drawing);
    // A vote's text is inside its circle, so the two count as one label.
    const labels = visible('.ballot, text:not(.ballot text)', drawing).map((one) => [one, boxOf(one)]);
    labels.forEach(([one, a], i) => {
      if (a.left < frame.left - 1 || a.right > frame.right + 1) problems.push(`${name(one)} is outside its drawing`);
      for (const [other, b] of labels.slice(i + 1)) {
        const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
        const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
        if (across > 1 && down > 1) problems.push(`${name(one)} overlaps ${name(other)}`);
      }
    });
  }
  return problems.slice(0, 5);
}
