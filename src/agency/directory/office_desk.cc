#include "agency/directory/office_desk.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "agency/directory/administration_rows.h"
#include "agency/directory/limits.h"
#include "agency/directory/office_reasons.h"
#include "agency/directory/office_rows.h"
#include "agency/directory/text_rule.h"
#include "identity/accounts/refusals.h"

namespace chepiao::offices {
namespace {

constexpr auto kStationLetters = std::size_t{3};

result<void> check(office const& asked) {
  if (!agency::office_no::parse(asked.number.text())) {
    return refuse(refusal_code::invalid_field, "number");
  }
  TRY(check_text(asked.name, 1, kNameMax, "name"));
  TRY(check_text(asked.contact, 0, kContactMax, "contact"));
  auto const is_station =
      asked.station.size() == kStationLetters && std::ranges::all_of(asked.station, is_upper);
  auto const needs_none = asked.kind == office_kind::air && asked.station.empty();
  return is_station || needs_none ? result<void>{} : refuse(refusal_code::invalid_field, "station");
}

result<void> may_put(office const& asked, records const& now, editor const& by) {
  auto const* const old = now.offices->find(asked.number);
  if (old != nullptr && !by.over.covers(old->where)) {
    return refuse(refusal_code::not_allowed, "number");
  }
  if (!by.over.covers(asked.where)) {
    return refuse(refusal_code::not_allowed, "scope");
  }
  if (old == nullptr && now.offices->offices.size() >= kOfficesMax) {
    return refuse(refusal_code::invalid_field, "number");
  }
  // A terminal's program talks to one kind of reservation system.
  if (old != nullptr && old->kind != asked.kind && !now.terminals->of(asked.number).empty()) {
    return refuse_field(field_reason::office_has_terminals, "kind");
  }
  // Whoever is named pays for what others book: only they themselves or the operator can say so.
  auto const is_same_buyer = asked.buyer == (old != nullptr ? old->buyer : account_id{});
  auto const may_name =
      asked.buyer == account_id{} || asked.buyer == by.who || by.over.is_everywhere();
  return is_same_buyer || may_name ? result<void>{} : refuse(refusal_code::not_allowed, "buyer");
}

result<void> may_pass_on(office_grant const& asked, office_book const& book) {
  auto const* const old = book.find(asked.user, asked.office);
  if (old != nullptr && old->passed_on_by != asked.passed_on_by) {
    return refuse_field(field_reason::grant_of_another, "user");
  }
  auto const own = book.effective(*book.find(asked.passed_on_by, asked.office));
  return asked.until && own.until && own.until < asked.until
             ? refuse_field(field_reason::grant_outlasts_own, "until")
             : result<void>{};
}

result<void> may_grant(office_grant const& asked, records const& now, editor const& by) {
  auto const user_is_at = now.where_is(asked.user);
  if (!user_is_at || !by.over.covers(*user_is_at)) {
    return refuse(refusal_code::unknown_account, "user");
  }
  if (asked.passed_on_by != account_id{}) TRY(may_pass_on(asked, *now.offices));
  auto const has = now.offices->grants.find(asked.user);
  auto const is_full = has != now.offices->grants.end() &&
                       has->second.size() >= kOfficesPerUserMax &&
                       !has->second.contains(asked.office);
  return is_full ? refuse(refusal_code::invalid_field, "office") : result<void>{};
}

bool administers_office(records const& now, agency::office_no number, editor const& by) {
  auto const where = now.where_is(number);
  return where && by.over.covers(*where);
}

std::string subject_of(account_id user, agency::office_no number) {
  return "office " + std::string{number.text()} + " for " + words_of(user);
}

}  // namespace

bool may_grant_office(records const& now, agency::office_no number, editor const& by, instant at) {
  return administers_office(now, number, by) || now.may_work_for(by.who, number, at);
}

bool controls_grant(records const& now,
                    account_id user,
                    agency::office_no number,
                    editor const& by) {
  return administers_office(now, number, by) || now.offices->is_passed_on_by(user, number, by.who);
}

result<change> office_desk::put(office asked, editor const& by) {
  TRY(check(asked));
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    TRY(may_put(asked, next, by));
    auto const* const old = next.offices->find(asked.number);
    auto made = difference("office " + std::string{asked.number.text()},
                           old != nullptr ? described(*old) : description{}, described(asked));
    store(db, file_.seals(), asked);
    edit(next.offices,
         [&](office_book& book) { book.offices.insert_or_assign(asked.number, std::move(asked)); });
    return made;
  });
}

result<change> office_desk::grant(office_grant asked, editor const& by) {
  TRY(check_text(asked.remark, 0, kRemarkMax, "remark"));
  if (asked.until && *asked.until <= file_.time().now()) {
    return refuse(refusal_code::invalid_field, "until");
  }
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    if (!may_grant_office(next, asked.office, by, file_.time().now())) {
      return refuse(refusal_code::not_found, "office");
    }
    asked.passed_on_by = administers_office(next, asked.office, by) ? account_id{} : by.who;
    TRY(may_grant(asked, next, by));
    auto const* const old = next.offices->find(asked.user, asked.office);
    auto made = difference(subject_of(asked.user, asked.office),
                           old != nullptr ? described(*old) : description{}, described(asked));
    store(db, file_.seals(), asked);
    edit(next.offices, [&](office_book& book) {
      book.grants[asked.user].insert_or_assign(asked.office, std::move(asked));
    });
    return made;
  });
}

result<change> office_desk::take(account_id user, agency::office_no number, editor const& by) {
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto const* const old = next.offices->find(user, number);
    auto const covers = [&](auto const& where) { return where && by.over.covers(*where); };
    if (old == nullptr || !(covers(next.where_is(number)) || covers(next.where_is(user)))) {
      return refuse(refusal_code::not_found);
    }
    auto made = difference(subject_of(user, number), described(*old), {});
    edit(next.offices, [&](office_book& book) { erase_grant(db, book, user, number); });
    return made;
  });
}

result<change> office_desk::name_branch(scope const& where,
                                        std::string const& name,
                                        editor const& by) {
  TRY(check_text(name, 0, kNameMax, "name"));
  if (!by.over.covers(where)) return refuse(refusal_code::not_allowed, "scope");
  auto const parent_of = [](std::string_view text) { return text.substr(0, text.rfind('/')); };
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto before = std::string{};
    for (auto const& [other, its_name] : next.offices->branch_names) {
      if (other == where.text()) {
        before = its_name;
      } else if (its_name == name && parent_of(other) == parent_of(where.text())) {
        return refuse_field(field_reason::branch_name_taken, "name");
      }
    }
    if (before.empty() && next.offices->branch_names.size() >= kBranchNamesMax) {
      return refuse(refusal_code::limit_reached);
    }
    store_branch_name(db, where, name);
    edit(next.offices, [&](office_book& book) {
      book.branch_names.erase(where.text());
      if (!name.empty()) book.branch_names.emplace(where.text(), name);
    });
    return difference("branch " + where.text(), {{.name = "name", .value = before}},
                      {{.name = "name", .value = name}});
  });
}

}  // namespace chepiao::offices
