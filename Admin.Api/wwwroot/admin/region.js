// Proposes the currency of the chosen country. The page names one only while the shop has no prices.
const country = document.querySelector('select[name=country]');
const currency = document.querySelector('select[name=currency]');
if (country instanceof HTMLSelectElement && currency instanceof HTMLSelectElement) {
  country.addEventListener('change', () => {
    currency.value = country.selectedOptions[0]?.dataset.currency || currency.value;
  });
}

// The server knows the browser's time zone only from the second page on.
const zone = document.querySelector('[data-proposal=true] select[name=timeZone]');
const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
if (zone instanceof HTMLSelectElement && zone.value === '' && [...zone.options].some(option => option.value === timeZone)) {
  zone.value = timeZone;
}
