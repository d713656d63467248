#include "agency/directory/member_desk.h"

#include <utility>
#include <vector>

#include "agency/directory/administration_rows.h"
#include "agency/directory/limits.h"
#include "agency/directory/member_refusals.h"
#include "agency/directory/member_rows.h"
#include "agency/directory/office_rows.h"
#include "agency/directory/price_rows.h"
#include "agency/directory/terminal_rows.h"
#include "agency/directory/text_rule.h"
#include "identity/accounts/refusals.h"

namespace chepiao::offices {
namespace {

constexpr auto kShareMax = 100;

bool is_amount(agency::fine_units amount) {
  return agency::fine_units{} <= amount && amount <= kAmountMax;
}

result<void> check(member const& asked) {
  if (asked.account == account_id{}) return refuse(refusal_code::invalid_field, "account");
  TRY(check_text(asked.username, 0, kNameMax, "username"));
  if (asked.status > member_status::disabled) return refuse(refusal_code::invalid_field, "status");
  if (asked.share < 1 || asked.share > kShareMax) {
    return refuse(refusal_code::invalid_field, "share");
  }
  if (!is_amount(asked.credit)) return refuse(refusal_code::invalid_field, "credit");
  return !asked.low_balance || is_amount(*asked.low_balance)
             ? result<void>{}
             : refuse(refusal_code::invalid_field, "low_balance");
}

result<void> may_put(member const& asked, records const& now, editor const& by) {
  if (by.over.is_everywhere()) {
    return {};
  }
  auto const is_at = now.where_is(asked.account);
  if (!is_at || !by.over.covers(*is_at)) return refuse(refusal_code::unknown_account, "account");
  if (by.who == asked.account) return refuse(refusal_code::not_allowed, "account");
  if (asked.credit > now.members->find(asked.account)->credit) {
    return refuse(refusal_code::credit_needs_operator, "credit");
  }
  return by.over.covers(asked.where) ? result<void>{} : refuse(refusal_code::not_allowed, "scope");
}

void leave_offices(sql::connection& db, cipher const& seals, records& next, account_id who) {
  edit(next.offices, [&](office_book& book) {
    for (auto& [number, each] : book.offices) {
      if (book.find(who, number) != nullptr) erase_grant(db, book, who, number);
      if (each.buyer == who) {
        each.buyer = account_id{};
        store(db, seals, each);
      }
    }
  });
}

void release_terminals(sql::connection& db, cipher const& seals, records& next, account_id who) {
  auto const before = next.terminals;
  auto const theirs = before->assigned_to(who);
  if (theirs.empty()) return;
  edit(next.terminals, [&](terminal_book& book) {
    for (auto const* const each : theirs) {
      auto released = *each;
      auto& assigned = released.details.terms.assigned;
      if (assigned.administrator == who) assigned.administrator = {};
      if (assigned.user == who) assigned.user = {};
      store(db, seals, released);
      book.put(std::move(released));
    }
  });
}

void drop_configs(sql::connection& db, records& next, account_id who) {
  edit(next.configs, [&](config_book& book) {
    auto numbers = std::vector<std::uint64_t>{};
    for (auto const* const each : book.of(who)) {
      numbers.push_back(each->number);
    }
    for (auto const number : numbers) {
      erase_config(db, number);
      book.drop(number);
    }
  });
}

void drop_prices(sql::connection& db, records& next, account_id who) {
  auto rules = next.prices->rules();
  std::erase_if(rules, [&](price_rule const& each) {
    auto const is_theirs = each.user == who;
    if (is_theirs) {
      erase_price(db, each.number);
    }
    return is_theirs;
  });
  next.prices = std::make_shared<price_book const>(std::move(rules));
}

}  // namespace

result<change> member_desk::keep(sql::connection& db, records& next, member asked) {
  auto const* const old = next.members->find(asked.account);
  if (old == nullptr && next.members->members.size() >= kMembersMax) {
    return refuse(refusal_code::limit_reached);
  }
  asked.since = old != nullptr ? old->since : file_.time().now();
  if (asked.username.empty() && old != nullptr) {
    asked.username = old->username;
  }
  auto made = difference("member " + words_of(asked.account),
                         old != nullptr ? described(*old) : description{}, described(asked));
  store(db, file_.seals(), asked);
  store_member_flags(db, asked);
  store_contact(db, file_.seals(), asked.account, asked.contact);
  erase_former_member(db, asked.account);
  edit(next.members, [&](member_book& book) {
    book.former.erase(asked.account);
    book.members.insert_or_assign(asked.account, std::move(asked));
  });
  return made;
}

result<change> member_desk::join(account_id who,
                                 std::string username,
                                 scope const& where,
                                 member_contact contact) {
  auto asked = member{.account = who, .username = std::move(username), .where = where};
  asked.contact = std::move(contact);
  TRY(check(asked));
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    if (next.members->find(who) != nullptr) {
      return change{.subject = "member " + words_of(who), .fields = {}};
    }
    auto const former = next.members->former.find(who);
    auto const was_removed = former != next.members->former.end();
    if (was_removed) {
      asked.where = former->second;
    }
    asked.status = was_removed || next.settings->is_on(setting::approval_needed, where)
                       ? member_status::waiting
                       : member_status::active;
    return keep(db, next, std::move(asked));
  });
}

result<change> member_desk::add(member asked, editor const& by) {
  TRY(check(asked));
  if (!by.over.covers(asked.where)) return refuse(refusal_code::not_allowed, "scope");
  return file_.write(
      [&](sql::connection& db, records& next) { return keep(db, next, std::move(asked)); });
}

result<change> member_desk::put(member asked, editor const& by) {
  TRY(check(asked));
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    TRY(may_put(asked, next, by));
    if (auto const* const old = next.members->find(asked.account)) asked.contact = old->contact;
    return keep(db, next, std::move(asked));
  });
}

result<change> member_desk::set_contact(account_id who, member_contact contact) {
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto const* const old = next.members->find(who);
    if (old == nullptr) return refuse(refusal_code::unknown_account);
    auto changed = *old;
    changed.contact = std::move(contact);
    return keep(db, next, std::move(changed));
  });
}

result<change> member_desk::forget(account_id who, bool has_history) {
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto const* const old = next.members->find(who);
    auto made =
        difference("member " + words_of(who), old != nullptr ? described(*old) : description{}, {});
    auto const keeps_history = has_history && old != nullptr;
    leave_offices(db, file_.seals(), next, who);
    release_terminals(db, file_.seals(), next, who);
    store_contact(db, file_.seals(), who, {});
    drop_configs(db, next, who);
    drop_prices(db, next, who);
    erase_member(db, who);
    erase_member_flags(db, who);
    edit(next.members, [&](member_book& book) {
      if (keeps_history && book.former.size() < kMembersMax) {
        store_former_member(db, who, old->where);
        book.former.emplace(who, old->where);
      }
      book.members.erase(who);
    });
    return made;
  });
}

}  // namespace chepiao::offices
