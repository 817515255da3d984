/** Finds a customer. The query is in no address, since it is a name. */
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { Store, useStore } from '../shared/store.js';
import { hasRole, staff } from '../staff/api.js';
import { TextField } from '../staff/fields.js';
import { useFirstControl } from '../staff/first-control.js';
import { Icon } from '../staff/icons.js';
import { PageHeader } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { EditDialog } from './customer-dialogs.js';
import { CustomerSummary, customerPath, useCustomerSearch } from './customer-field.js';
import { c } from './customer-words.js';
import { Downloads } from './downloads.js';
import { t } from './import-words.js';

/** @import { CustomerRecordJson as Customer } from '@api/customer/v1/customer_service_pb.js' */

/** It is still there after Back. */
const typed = new Store('');
staff.subscribe((person) => person || typed.set(''));

export function CustomersPage() {
  const text = useStore(typed);
  const { customers, error, status } = useCustomerSearch(text);
  const [isAdding, setAdding] = useState(false);
  const { ref } = useFirstControl();
  return html`
    <${PageHeader} title=${c.customers} text=${c.findText}>
      ${hasRole('BOX_OFFICE') && html`<button class="quiet" onClick=${() => setAdding(true)}>${c.add}</button>`}
    <//>
    <div class="stack" ref=${ref}>
      <${TextField} label=${c.find} hint=${c.findHint} type="search" maxlength="500" spellcheck=${false} value=${text}
        onChange=${(/** @type {string} */ next) => typed.set(next)} />
      <${FoundCustomers} customers=${customers} />
      <p class="hint" role="status">${status}</p>
      <${Problem} error=${error} />
    </div>
    ${location.pathname.startsWith('/office') && html`<${AddressFile} />`}
    ${
      isAdding &&
      html`<${EditDialog} customer=${{}} typed=${text} onClose=${() => setAdding(false)}
      onDone=${(/** @type {Customer} */ { name }) => navigate(customerPath(name))} />`
    }`;
}

const AddressFile = () => html`
  <div class="cluster">
    ${hasRole('BOX_OFFICE') && html`<a class="quiet" href="/office/import/customers"><${Icon} name="upload" />${t.customers.title}</a>`}
    <${Downloads} what=${t.customers.all} request=${{ customers: {} }} isNamed />
  </div>`;

/** @param {{ customers?: Customer[] }} props */
export const FoundCustomers = ({ customers }) =>
  customers &&
  html`<${Table} label=${c.customers} rows=${customers} href=${(/** @type {Customer} */ { name }) => customerPath(name)}
    columns=${[{ title: c.customers, cell: (/** @type {Customer} */ customer) => html`<${CustomerSummary} customer=${customer} />` }]} />`;
