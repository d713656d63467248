#include "agency/directory/setting_desk.h"

#include <string>
#include <utility>

#include "agency/directory/price_rows.h"

namespace chepiao::offices {
namespace {

// In words: what is set there itself, if anything is.
description described(setting_book const& book, setting what, scope const& where) {
  auto const now = book.find(what, where);
  auto const is_own = now.from == where;
  return {{.name = row_of(what).key, .value = is_own ? text_of(what, now.value) : std::string{}}};
}

std::string subject_of(scope const& where) {
  return "settings of " + where.text();
}

void put_value(
    sql::connection& db, records& next, setting what, scope const& where, set_value const& value) {
  store(db, what, where, value);
  edit(next.settings, [&](setting_book& book) {
    book.values.at(std::to_underlying(what)).insert_or_assign(where.text(), value);
  });
}

}  // namespace

result<change> setting_desk::set(setting what,
                                 scope const& where,
                                 std::string_view text,
                                 editor const& by) {
  auto const value = value_in(what, text);
  if (!value) return refuse(refusal_code::invalid_field, "value");
  if (where != scope{} && !row_of(what).is_for_parts) {
    return refuse(refusal_code::invalid_field, "scope");
  }
  if (!by.over.covers(where)) return refuse(refusal_code::not_allowed, "scope");
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto const before = described(*next.settings, what, where);
    put_value(db, next, what, where, {.value = *value, .by = by.who, .at = file_.time().now()});
    return difference(subject_of(where), before, described(*next.settings, what, where));
  });
}

result<change> setting_desk::clear(setting what, scope const& where, editor const& by) {
  if (!by.over.covers(where)) return refuse(refusal_code::not_allowed, "scope");
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto const before = described(*next.settings, what, where);
    erase_setting(db, what, where);
    edit(next.settings,
         [&](setting_book& book) { book.values.at(std::to_underlying(what)).erase(where.text()); });
    return difference(subject_of(where), before, described(*next.settings, what, where));
  });
}

result<void> setting_desk::record_currency(currency money) {
  constexpr auto kWhat = setting::ledger_currency;
  if (file_.now()->settings->recorded_currency()) return {};
  auto const value = value_in(kWhat, money.text());
  if (!value) return refuse(refusal_code::invalid_field, "currency");
  return file_.write([&](sql::connection& db, records& next) -> result<void> {
    if (next.settings->recorded_currency()) return {};
    put_value(db, next, kWhat, scope{}, {.value = *value, .at = file_.time().now()});
    return {};
  });
}

}  // namespace chepiao::offices
