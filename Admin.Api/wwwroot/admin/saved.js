// Runs before a page with a success message is displayed, so the drafts of the saved form are removed even if the user leaves at once.
try {
  /** @type {{ area: 'localStorage' | 'sessionStorage', key: string, at: number }[]} */
  const sent = JSON.parse(sessionStorage.getItem('sent-drafts') ?? '[]');
  for (const { area, key, at } of sent) {
    // What was typed after the form was sent isn't saved.
    if (JSON.parse(window[area].getItem(key) ?? '{}').at === at) window[area].removeItem(key);
  }
} catch {
  // A site that may not store data has no drafts.
}
