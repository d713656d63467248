// The import of customers. Each is known by their email address.

#include <unordered_set>
#include <utility>

#include "back_office/data_import/batches.h"
#include "back_office/data_import/importers.h"
#include "sales/command/import_refusals.h"

namespace chepiao::data_import {
namespace {

struct planned_customer {
  account_id account{};
  guest_contact contact;
  std::vector<traveller> names;  // an account has the name of its first traveller
};

}  // namespace

result<void> import_customers(import_services const& with,
                              import_request const& request,
                              import_table& row,
                              import_result& out) {
  auto& imports = with.accounts.imports();
  auto customers = std::vector<planned_customer>{};
  auto seen = std::unordered_set<account_id>{};
  while (row.next()) {
    row.required("email");
    auto contact = row.contact();
    auto const name = row.text("name").empty() ? std::nullopt : row.passenger(with);
    if (row.has_problem()) continue;
    auto const account = imports.customer_for(contact.email);
    if (!seen.insert(account).second) {
      row.report(refusal_code::row_repeated, "email");
    } else if (imports.was_customer_imported(contact.email) ||
               !imports.customers_with(contact.email).empty()) {
      ++out.existing;
    } else {
      row.add_to_sample({.reference = contact.email, .name = name ? name->name : ""});
      customers.push_back(
          {account, std::move(contact), name ? std::vector{*name} : std::vector<traveller>{}});
    }
  }
  out.added = customers.size();
  if (request.is_preview || out.problem_count > 0) return {};

  // The names go first, because a repeat skips every customer who has an account.
  TRY(first_refusal(call_in_batches(customers.size(), [&](std::size_t i, on_call_done done) {
    with.accounts.remember(customers[i].account, customers[i].names,
                           without_value(std::move(done)));
  })));
  return first_refusal(call_in_batches(customers.size(), [&](std::size_t i, on_call_done done) {
    imports.store_customer(customers[i].contact, std::move(done));
  }));
}

}  // namespace chepiao::data_import
