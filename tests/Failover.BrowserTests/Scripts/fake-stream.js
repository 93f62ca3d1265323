// Replaces the lesson's event streams with ones that deliver only what a test sends. `source` is the newest of `sources`.
window.sources = [];
window.EventSource = class {
  static CLOSED = 2;
  readyState = 1;

  constructor(url) {
    this.url = url;
    window.source = this;
    window.sources.push(this);
  }

  close() {
    this.readyState = EventSource.CLOSED;
  }
};
localStorage.setItem('phone', 'joined');
