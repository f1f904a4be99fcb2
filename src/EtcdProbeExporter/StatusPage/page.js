"use strict";
// Refreshes the page content every two seconds. If a refresh fails, a warning marks the content as stale.
const every = 2000;
async function refresh() {
  if (!document.hidden) {
    try {
      const answer = await fetch(location.href, { cache: "no-store", signal: AbortSignal.timeout(5000) });
      if (!answer.ok) throw new Error("HTTP " + answer.status);
      const fresh = new DOMParser().parseFromString(await answer.text(), "text/html");
      const open = new Map([...document.querySelectorAll("#status details")].map(d => [d.dataset.key, d.open]));
      const scrolled = new Map([...document.querySelectorAll("#status .scroll")].map(s => [s.dataset.key, s.scrollLeft]));
      document.getElementById("status").replaceWith(fresh.getElementById("status"));
      document.querySelectorAll("#status details").forEach(d => { if (open.has(d.dataset.key)) d.open = open.get(d.dataset.key); });
      document.querySelectorAll("#status .scroll").forEach(s => { s.scrollLeft = scrolled.get(s.dataset.key) ?? 0; });
      document.title = fresh.title;
    } catch (e) {
      let note = document.getElementById("stale");
      if (!note) {
        note = document.createElement("p");
        note.id = "stale";
        note.className = "stale";
        document.getElementById("status").prepend(note);
      }
      note.textContent = "This page is out of date: the request to the exporter failed (" + e.message + ").";
    }
  }
  setTimeout(refresh, every);
}
setTimeout(refresh, every);
