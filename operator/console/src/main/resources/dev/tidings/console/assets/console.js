;(() => {
  'use strict';

  const all = (root, selector) => [...root.querySelectorAll(selector)];

  // Narrow screens show each cell with the head of its column.
  function labelCells(root) {
    for (const table of all(root, '.table > table')) {
      const heads = [...table.tHead.rows[0].cells].map(head => head.querySelector('.unseen') ? '' : head.textContent.trim());
      for (const row of table.tBodies[0].rows) {
        if (row.cells.length !== heads.length) continue;
        [...row.cells].forEach((cell, i) => {
          if (heads[i]) cell.dataset.label = heads[i];
          if (!cell.childElementCount && !cell.textContent.trim()) cell.dataset.blank = '';
        });
      }
    }
  }

  // Changes only what differs, so focus, scroll positions and open details stay.
  function patch(old, next) {
    if (old.nodeType !== Node.ELEMENT_NODE) {
      if (old.nodeValue !== next.nodeValue) old.nodeValue = next.nodeValue;
      return;
    }
    for (const name of new Set([...old.getAttributeNames(), ...next.getAttributeNames()])) {
      const value = next.getAttribute(name);
      if (name === 'open' || value === old.getAttribute(name)) continue;
      if (value === null) old.removeAttribute(name);
      else old.setAttribute(name, value);
    }
    patchChildren(old, next);
  }

  const isSame = (one, other) => one.nodeName === other.nodeName && one.id === other.id;

  // Removes and inserts, but never moves: a moved element loses the focus.
  function patchChildren(old, next) {
    const wanted = [...next.childNodes];
    const ids = new Set(wanted.map(node => node.id));
    for (const child of [...old.children]) if (child.id && !ids.has(child.id)) child.remove();
    let at = old.firstChild;
    for (const node of wanted) {
      let match = at;
      while (match && !isSame(match, node)) match = match.id && !node.id ? null : match.nextSibling;
      if (!match || (match !== at && node.nodeType !== Node.ELEMENT_NODE)) {
        old.insertBefore(node, at);
        continue;
      }
      while (at !== match) at = removeAndAdvance(at);
      patch(match, node);
      at = match.nextSibling;
    }
    while (at) at = removeAndAdvance(at);
  }

  function removeAndAdvance(node) {
    const next = node.nextSibling;
    node.remove();
    return next;
  }

  htmx.defineExtension('patch', {
    isInlineSwap: style => style === 'patch',
    handleSwap(style, part, fragment) {
      if (style !== 'patch') return false;
      const next = fragment.firstElementChild;
      if (!next) {
        location.reload(); // the page has become another one
        return true;
      }
      labelCells(next);
      patchChildren(part, next);
      part.toggleAttribute('data-live', next.hasAttribute('data-live'));
      return true;
    },
  });

  function isEdited(field) {
    if (field.type === 'checkbox' || field.type === 'radio') return field.checked !== field.defaultChecked;
    if (field.options) return field.selectedIndex !== Math.max(0, [...field.options].findIndex(each => each.defaultSelected));
    return field.value !== field.defaultValue;
  }

  // An action must apply to the rows that the person saw, so they do not change meanwhile.
  function isInUse(part) {
    const selection = getSelection();
    return part.querySelector('dialog[open]') !== null
      || all(part, 'input, select, textarea').some(isEdited)
      || (!selection.isCollapsed && part.contains(selection.anchorNode));
  }

  let updated = new Date();

  function showStaleness(reason) {
    const text = reason ? `Not updated since ${updated.toLocaleTimeString()}: ${reason}` : '';
    const line = document.getElementById('staleness');
    if (line.textContent !== text) line.textContent = text;
  }

  function onPoll(name, listener) {
    document.addEventListener(name, event => {
      if (event.target.matches?.('[hx-swap="patch"]')) listener(event, event.target);
    });
  }

  // Without this header, Spring Security makes the browser ask for a password when the session has ended.
  onPoll('htmx:configRequest', event => { event.detail.headers['X-Requested-With'] = 'XMLHttpRequest'; });
  onPoll('htmx:beforeRequest', (event, part) => {
    if (document.hidden || !part.hasAttribute('data-live')) return event.preventDefault();
    if (!isInUse(part)) return;
    event.preventDefault();
    if (!part.querySelector('dialog[open]')) showStaleness('paused while you select or type.');
  });
  onPoll('htmx:beforeSwap', (event, part) => {
    if (isInUse(part)) event.detail.shouldSwap = false;
  });
  onPoll('htmx:afterRequest', event => {
    const status = event.detail.xhr.status;
    if (status === 200) {
      updated = new Date();
      showStaleness('');
    } else if (status === 401) showStaleness('your session has ended. Log in again.');
    else showStaleness(status ? `the console answers with error ${status}.` : 'the console does not answer.');
  });

  async function copy(button) {
    const code = button.parentElement.querySelector('code');
    try {
      await navigator.clipboard.writeText(code.textContent);
      button.textContent = 'Copied';
      setTimeout(() => { button.textContent = 'Copy'; }, 1500);
    } catch {
      getSelection().selectAllChildren(code); // there is no clipboard without HTTPS
    }
  }

  // Changes only the white space between tokens. Printing a parsed value would round long numbers.
  function indented(json) {
    let depth = 0;
    const newLine = () => '\n' + '  '.repeat(depth);
    return json.replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, token => {
      if (token === '{' || token === '[') {
        depth++;
        return token + newLine();
      }
      if (token === '}' || token === ']') {
        depth--;
        return newLine() + token;
      }
      if (token === ',') return token + newLine();
      return token === ':' ? ': ' : token.trim();
    });
  }

  function indent(editor) {
    try {
      JSON.parse(editor.value);
      editor.value = indented(editor.value);
    } catch (error) {
      editor.setCustomValidity(`Only JSON can be indented. ${error.message}`);
      editor.reportValidity();
      for (const name of ['input', 'blur']) editor.addEventListener(name, () => editor.setCustomValidity(''), { once: true });
    }
  }

  const boxesOf = master => [...master.form.elements]
    .filter(box => box.type === 'checkbox' && box.name === master.dataset.selectAll && !box.disabled);

  document.addEventListener('change', ({ target }) => {
    if (target.matches('[data-select-all]')) for (const box of boxesOf(target)) box.checked = target.checked;
    for (const master of all(document, '[data-select-all]')) {
      const boxes = boxesOf(master);
      const chosen = boxes.filter(box => box.checked).length;
      master.checked = chosen > 0 && chosen === boxes.length;
      master.indeterminate = chosen > 0 && chosen < boxes.length;
    }
  });

  // The age counts by the browser's clock, which may differ from the server's.
  const loaded = Date.now();

  function showAge() {
    const minutes = Math.floor((Date.now() - loaded) / 60000);
    const age = minutes < 120 ? `${minutes} min ago` : `${Math.floor(minutes / 60)} h ago`;
    for (const time of all(document, '[data-loaded]')) {
      time.textContent = minutes < 1 ? 'less than a minute ago' : age;
      time.toggleAttribute('data-old', minutes >= 1);
    }
  }

  showAge();
  setInterval(showAge, 5000);
  document.addEventListener('visibilitychange', showAge);

  const clicks = {
    'data-opens': button => document.getElementById(button.dataset.opens).showModal(),
    'data-closes': button => button.closest('dialog').close(),
    'data-copy': copy,
    'data-back': () => history.back(),
    'data-indents': button => indent(button.form.elements[button.dataset.indents]),
    'data-skip': (link, event) => {
      event.preventDefault();
      document.getElementById('main').focus();
    },
  };

  document.addEventListener('click', event => {
    for (const [attribute, act] of Object.entries(clicks)) {
      const element = event.target.closest(`[${attribute}]`);
      if (element) act(element, event);
    }
  });

  document.addEventListener('close', event => {
    for (const field of all(event.target, 'input:not([type="hidden"]), textarea')) {
      if (field.type === 'checkbox' || field.type === 'radio') field.checked = field.defaultChecked;
      else field.value = field.defaultValue;
    }
  }, true);

  // A double click sends an action once.
  document.addEventListener('submit', event => {
    const form = event.target;
    if (form.getAttribute('method') !== 'post') return;
    if (form.hasAttribute('aria-busy')) return event.preventDefault();
    form.setAttribute('aria-busy', 'true');
    setTimeout(() => form.removeAttribute('aria-busy'), 10000);
  });
  addEventListener('pageshow', () => all(document, 'form[aria-busy]').forEach(form => form.removeAttribute('aria-busy')));

  document.addEventListener('keydown', event => {
    if (event.key !== '/' || event.ctrlKey || event.metaKey || event.target.closest('input, select, textarea, dialog')) return;
    event.preventDefault();
    document.getElementById('search')?.focus();
  });

  async function showCounts() {
    const places = all(document, '.menu-count');
    if (document.hidden || !places.length) return;
    const counts = await fetch('menu', {redirect: 'error', headers: {'X-Requested-With': 'XMLHttpRequest'}})
      .then(answer => answer.json())
      .catch(() => ({overview: {text: '?', label: 'The counts are unknown'}}));
    for (const place of places) {
      const count = counts[place.dataset.count];
      place.hidden = !count;
      place.textContent = count?.text;
      place.title = count?.label ?? '';
    }
  }
  showCounts();
  // Only a page that polls anyway may keep the application's session alive.
  onPoll('htmx:afterRequest', showCounts);
  document.addEventListener('visibilitychange', showCounts);

  // The notice belongs to one visit, not to the address that people share.
  const address = new URL(location.href);
  if (address.searchParams.has('notice')) {
    address.searchParams.delete('notice');
    history.replaceState(null, '', address);
  }

  labelCells(document);
})();
