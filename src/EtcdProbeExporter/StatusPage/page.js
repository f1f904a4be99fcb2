"use strict";
// Refreshes the page every two seconds. Nodes are updated in place, because replacing them would clear the selection, the keyboard focus
// and the scroll positions.
const refreshInterval = 2000;
const content = document.getElementById("status");
const warning = document.getElementById("stale");
let title = document.title;

// Identifies a node among its siblings. Siblings with the same key are matched in order.
function getKey(node) {
  if (node instanceof Element) {
    return node.nodeName + " " + (node.dataset.key ?? node.getAttribute("href") ?? node.getAttribute("class"));
  }
  return "text after " + (node.previousElementSibling ? getKey(node.previousElementSibling) : "");
}

// Replaces only the words that changed. Inserting before deleting keeps a selection around the new word
// (https://dom.spec.whatwg.org/#concept-cd-replace).
function updateText(node, text) {
  const oldWords = node.data.split(/(\s+)/);
  const newWords = text.split(/(\s+)/);
  while (oldWords.length > 0 && oldWords.at(-1) === newWords.at(-1)) {
    oldWords.pop();
    newWords.pop();
  }
  let offset = 0;
  for (let i = 0; i < Math.max(oldWords.length, newWords.length); i++) {
    const oldWord = oldWords[i] ?? "";
    const newWord = newWords[i] ?? "";
    if (oldWord !== newWord) {
      node.insertData(offset, newWord);
      node.deleteData(offset + newWord.length, oldWord.length);
    }
    offset += newWord.length;
  }
}

function updateAttributes(element, fresh) {
  for (const name of new Set([...element.getAttributeNames(), ...fresh.getAttributeNames()])) {
    const value = fresh.getAttribute(name);
    if (name === "open" || value === element.getAttribute(name)) continue; // The reader decides what is expanded.
    if (value === null) element.removeAttribute(name);
    else element.setAttribute(name, value);
  }
}

function updateChildren(parent, fresh) {
  const unmatched = new Map();
  for (const child of parent.childNodes) {
    const key = getKey(child);
    if (!unmatched.has(key)) unmatched.set(key, []);
    unmatched.get(key).push(child);
  }
  const children = [...fresh.childNodes].map(freshChild => {
    const child = unmatched.get(getKey(freshChild))?.shift();
    if (child) update(child, freshChild);
    return child ?? freshChild;
  });
  [...unmatched.values()].flat().forEach(child => child.remove());
  arrange(parent, children);
}

// Moving a node also clears its selection and focus, so the other nodes move around one that has either.
function arrange(parent, children) {
  let next = parent.firstChild;
  for (const child of children) {
    if (child === next || (isInUse(child) && next?.compareDocumentPosition(child) === Node.DOCUMENT_POSITION_FOLLOWING)) {
      next = child.nextSibling;
    } else {
      parent.insertBefore(child, next);
    }
  }
}

function isInUse(node) {
  return [document.activeElement, getSelection().anchorNode, getSelection().focusNode].some(used => node.contains(used));
}

function update(node, fresh) {
  if (node.isEqualNode(fresh)) return;
  if (node instanceof Element) {
    updateAttributes(node, fresh);
    updateChildren(node, fresh);
  } else {
    updateText(node, fresh.data);
  }
}

async function refresh() {
  try {
    const response = await fetch(location.href, { cache: "no-store", signal: AbortSignal.timeout(5000) });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    if (!page.getElementById("stale")) throw new Error("HTTP " + response.status); // An error or a proxy's login page.
    update(content, page.getElementById("status"));
    update(document.querySelector("footer"), page.querySelector("footer"));
    title = page.title;
    document.title = title;
    warning.textContent = "";
  } catch (e) {
    const time = content.querySelector("header time").textContent;
    const text = `This page is out of date (as of ${time}). The request to the exporter failed: ${e.message}.`;
    if (warning.textContent !== text) warning.textContent = text; // A screen reader announces every change.
    document.title = "OUT OF DATE: " + title;
  }
}

async function poll() {
  if (!document.hidden) await refresh();
  setTimeout(poll, refreshInterval);
}
setTimeout(poll, refreshInterval);
