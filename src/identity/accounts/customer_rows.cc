#include "identity/accounts/customer_rows.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

// Type 1 is a child. A corrected name has the time of the one that it replaces.
constexpr auto kCustomerSelect = std::string_view{R"sql(
SELECT id, username, language, created_at, disabled_at, email_confirmed_at IS NOT NULL, email,
  (SELECT number FROM phones WHERE account = a.id),
  (SELECT passenger FROM (SELECT passenger, type, created_at, listing FROM travellers
                          WHERE account = a.id LIMIT 200)
   ORDER BY type = 1, created_at, listing LIMIT 1),
  is_guest, id IN (SELECT account FROM clients)
FROM accounts a)sql"};

customer_row customer_in(sql::statement const& row) {
  auto out = customer_row{};
  auto& plain = out.plain;
  auto is_guest = false;
  auto is_client = false;
  read_row(row, plain.id, plain.username, plain.language, plain.created_at, plain.disabled_at,
           plain.is_email_confirmed, out.email, out.phone, out.traveller, is_guest, is_client);
  plain.kind = is_guest    ? account_kind::guest
               : is_client ? account_kind::api_client
                           : account_kind::registered;
  return out;
}

// The index is named because the database has no statistics, and a wrong choice reads every row.
std::string page_sql(customer_query const& q) {
  auto const by_name = q.order == customer_order::username;
  auto const* const column = by_name ? "username" : "created_at";
  auto const* const index = q.is_disabled == true ? "accounts_disabled"
                            : by_name             ? "accounts_by_kind_and_name"
                                                  : "accounts_by_kind";
  auto sql = fmt::format(
      "{} INDEXED BY {} WHERE is_guest = ?1 AND id NOT IN (SELECT account FROM clients)",
      kCustomerSelect, index);
  if (q.is_disabled) {
    sql += *q.is_disabled ? " AND disabled_at IS NOT NULL" : " AND disabled_at IS NULL";
  }
  // The plus keeps a date from bounding the index on the side where the cursor is closer.
  if (q.created_from) {
    sql += q.after && !q.is_descending ? " AND +created_at >= ?2" : " AND created_at >= ?2";
  }
  if (q.created_before) {
    sql += q.after && q.is_descending ? " AND +created_at < ?3" : " AND created_at < ?3";
  }
  if (q.after) {
    sql += fmt::format(" AND ({}, id) {} (?4, ?5)", column, q.is_descending ? '<' : '>');
  }
  return sql + fmt::format(" ORDER BY {0} {1}, id {1} LIMIT ?6", column,
                           q.is_descending ? "DESC" : "ASC");
}

void bind_page(sql::statement& page, customer_query const& q, account_kind kind) {
  fill(page, kind == account_kind::guest, q.created_from, q.created_before);
  if (q.after) {
    q.order == customer_order::username ? bind_value(page, 4, q.after->username)
                                        : bind_value(page, 4, q.after->created_at);
    bind_value(page, 5, q.after->id);
  }
  bind_value(page, 6, q.limit);
}

// The order of page_sql, where ids are signed.
bool sorts_before(customer const& a, customer const& b, customer_order order) {
  if (order == customer_order::username) {
    return a.username < b.username;
  }
  return std::pair{a.created_at, static_cast<std::int64_t>(a.id)} <
         std::pair{b.created_at, static_cast<std::int64_t>(b.id)};
}

}  // namespace

customer_rows::customer_rows(sql::connection& db)
    : db_{db},
      find_{db.prepare(fmt::format("{} WHERE id = ?", kCustomerSelect))},
      is_disabled_{db.prepare("SELECT 1 FROM accounts WHERE id = ? AND disabled_at IS NOT NULL")},
      is_guest_{db.prepare("SELECT 1 FROM accounts WHERE id = ? AND is_guest <> 0")},
      mark_guest_{db.prepare("UPDATE accounts SET is_guest = 1 WHERE id = ?")},
      set_disabled_at_{db.prepare("UPDATE accounts SET disabled_at = ? WHERE id = ?")} {}

std::optional<customer_row> customer_rows::find(account_id account) {
  auto const reset = reset_after{find_};
  return fill(find_, account).step() ? std::optional{customer_in(find_)} : std::nullopt;
}

// Each kind is a range of its own in the indexes, so a page of both merges two pages.
std::vector<customer_row> customer_rows::list(customer_query const& q) {
  auto page = db_.prepare(page_sql(q));
  auto out = std::vector<customer_row>{};
  for (auto const kind : {account_kind::registered, account_kind::guest}) {
    if (q.kind.value_or(kind) == kind) {
      auto const reset = reset_after{page};
      bind_page(page, q, kind);
      while (page.step()) {
        out.push_back(customer_in(page));
      }
    }
  }
  std::ranges::sort(out, [&](customer_row const& a, customer_row const& b) {
    return q.is_descending ? sorts_before(b.plain, a.plain, q.order)
                           : sorts_before(a.plain, b.plain, q.order);
  });
  out.resize(std::min(out.size(), q.limit));
  return out;
}

bool customer_rows::is_disabled(account_id account) {
  auto const reset = reset_after{is_disabled_};
  return fill(is_disabled_, account).step();
}

bool customer_rows::is_guest(account_id account) {
  auto const reset = reset_after{is_guest_};
  return fill(is_guest_, account).step();
}

void customer_rows::mark_guest(account_id account) {
  fill(mark_guest_, account).run();
}

void customer_rows::set_disabled_at(account_id account, std::optional<instant> at) {
  fill(set_disabled_at_, at, account).run();
}

std::vector<account_id> customer_rows::all_disabled() {
  auto query = db_.prepare(
      "SELECT id FROM accounts INDEXED BY accounts_disabled WHERE disabled_at IS NOT NULL");
  auto out = std::vector<account_id>{};
  while (query.step()) {
    out.push_back(value_at<account_id>(query, 0));
  }
  return out;
}

}  // namespace chepiao
