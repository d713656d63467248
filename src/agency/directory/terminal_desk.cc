#include "agency/directory/terminal_desk.h"

#include <algorithm>
#include <string>
#include <utility>

#include "agency/directory/limits.h"
#include "agency/directory/next_number.h"
#include "agency/directory/office_reasons.h"
#include "agency/directory/terminal_rows.h"
#include "agency/directory/text_rule.h"
#include "identity/accounts/refusals.h"
#include "identity/accounts/token.h"

namespace chepiao::offices {
namespace {

constexpr auto kPidMax = std::size_t{16};
constexpr auto kKindMax = std::size_t{32};
constexpr auto kSlotsMax = 16;
constexpr auto kHundred = 100;

bool is_pid(std::string_view text) {
  return !text.empty() && text.size() <= kPidMax &&
         std::ranges::all_of(text, [](char c) { return is_upper(c) || is_digit(c); });
}

result<void> check(agency::terminal_terms const& terms) {
  auto const is_within = [](int value, int most) { return 1 <= value && value <= most; };
  if (terms.types.none()) return refuse(refusal_code::invalid_field, "types");
  if (!is_within(terms.slots, kSlotsMax)) return refuse(refusal_code::invalid_field, "slots");
  if (!is_within(terms.queue_max, kHundred)) return refuse(refusal_code::invalid_field, "queue");
  if (!is_within(terms.weight, kHundred)) return refuse(refusal_code::invalid_field, "weight");
  return terms.mode <= agency::terminal_mode::disabled
             ? result<void>{}
             : refuse(refusal_code::invalid_field, "mode");
}

result<void> check(terminal_details const& asked) {
  if (!is_pid(asked.pid)) return refuse(refusal_code::invalid_field, "pid");
  TRY(check_text(asked.name, 0, kNameMax, "name"));
  TRY(check_text(asked.kind, 1, kKindMax, "kind"));
  TRY(check_text(asked.remark, 0, kRemarkMax, "remark"));
  TRY(check_text(asked.group, 0, kNameMax, "group"));
  return check(asked.terms);
}

// The terminal, when the editor may see it.
result<terminal> theirs(records const& now, agency::terminal_id id, editor const& by) {
  auto const* const known = now.terminals->find(id);
  return known != nullptr && now.administers(by.over, id) ? result<terminal>{*known}
                                                          : refuse(refusal_code::not_found);
}

result<void> may_stand(terminal_details const& asked,
                       agency::terminal_id id,
                       records const& now,
                       editor const& by) {
  auto const* const old = now.terminals->find(id);
  auto const stays = old != nullptr && old->details.terms.office == asked.terms.office;
  if (!stays && !asked.terms.assigned.is_empty()) {
    return refuse_field(field_reason::terminal_is_assigned, "office");
  }
  if (!stays && !now.administers_all(by.over, asked.terms.office)) {
    return refuse(refusal_code::not_found, "office");
  }
  auto const* const other = now.terminals->find(asked.terms.office, asked.pid);
  if (other != nullptr && other->id != id) {
    return refuse(refusal_code::invalid_field, "pid");
  }
  auto const is_new_group = !asked.group.empty() && !now.terminals->groups.contains(asked.group);
  return is_new_group && now.terminals->groups.size() >= kGroupsMax
             ? refuse(refusal_code::invalid_field, "group")
             : result<void>{};
}

result<void> may_assign_user(records const& now,
                             agency::terminal_terms const& terms,
                             account_id user,
                             editor const& by) {
  auto const is_theirs = [&](account_id who) {
    return who == account_id{} || by.over.covers(now.where_is(who).value_or(scope{}));
  };
  if (!is_theirs(terms.assigned.user) && !now.administers_all(by.over, terms.office)) {
    return refuse(refusal_code::not_allowed, "user");
  }
  if (!is_theirs(user)) return refuse(refusal_code::unknown_account, "user");
  if (user != account_id{} && now.offices->find(user, terms.office) == nullptr) {
    return refuse_field(field_reason::assignee_lacks_office, "user");
  }
  return {};
}

std::string subject_of(agency::terminal_id id) {
  return "terminal " + std::to_string(std::to_underlying(id));
}

// What is told of a secret: that there is another one.
change new_secret_of(agency::terminal_id id, std::string field) {
  return {.subject = subject_of(id),
          .fields = {{.name = std::move(field), .before = {}, .after = std::string{kHidden}}}};
}

void keep(sql::connection& db, cipher const& seals, records& next, terminal made) {
  auto group = agency::terminal_group{};
  if (!made.details.group.empty()) {
    group = group_number(db, made.details.group);
  }
  made.details.terms.group = group;
  store(db, seals, made);
  edit(next.terminals, [&](terminal_book& book) {
    if (!made.details.group.empty()) {
      book.groups.insert_or_assign(made.details.group, group);
    }
    book.put(std::move(made));
  });
}

}  // namespace

result<terminal_desk::added> terminal_desk::add(terminal_details asked, editor const& by) {
  TRY(check(asked));
  return file_.write([&](sql::connection& db, records& next) -> result<added> {
    TRY(may_stand(asked, {}, next, by));
    if (next.terminals->terminals.size() >= kTerminalsMax) {
      return refuse(refusal_code::limit_reached);
    }
    auto const id = static_cast<agency::terminal_id>(next_number(db, "terminal"));
    auto out = added{.id = id, .what = difference(subject_of(id), {}, described(asked))};
    keep(db, file_.seals(), next,
         {.id = id, .details = std::move(asked), .secret = {}, .created_at = file_.time().now()});
    return out;
  });
}

result<change> terminal_desk::update(agency::terminal_id id,
                                     terminal_details asked,
                                     editor const& by) {
  TRY(check(asked));
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto made = TRY(theirs(next, id, by));
    asked.terms.assigned = made.details.terms.assigned;
    asked.terms.features = made.details.terms.features;
    TRY(may_stand(asked, id, next, by));
    if (next.offices->kind_of(asked.terms.office) !=
        next.offices->kind_of(made.details.terms.office)) {
      return refuse(refusal_code::invalid_field, "office");  // a rail program cannot do air tasks
    }
    auto out = difference(subject_of(id), described(made.details), described(asked));
    made.details = std::move(asked);
    keep(db, file_.seals(), next, std::move(made));
    return out;
  });
}

result<change> terminal_desk::assign(agency::terminal_id id, assignees wanted, editor const& by) {
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto made = TRY(theirs(next, id, by));
    auto const before = described(made.details);
    auto& terms = made.details.terms;
    if (wanted.administrator && *wanted.administrator != terms.assigned.administrator) {
      if (!next.administers_all(by.over, terms.office)) {
        return refuse(refusal_code::not_allowed, "administrator");
      }
      terms.assigned.administrator = *wanted.administrator;
    }
    if (wanted.user && *wanted.user != terms.assigned.user) {
      TRY(may_assign_user(next, terms, *wanted.user, by));
      terms.assigned.user = *wanted.user;
    }
    auto out = difference(subject_of(id), before, described(made.details));
    keep(db, file_.seals(), next, std::move(made));
    return out;
  });
}

result<change> terminal_desk::remove(agency::terminal_id id, editor const& by) {
  return file_.write([&](sql::connection& db, records& next) -> result<change> {
    auto const gone = TRY(theirs(next, id, by));
    erase_terminal(db, id, file_.time().now());
    edit(next.terminals, [&](terminal_book& book) {
      book.drop(id);
      book.deleted = load_deleted_terminals(db);
    });
    return difference(subject_of(id), described(gone.details), {});
  });
}

result<void> terminal_desk::set_features(agency::terminal_id id, agency::feature_set features) {
  return file_.write([&](sql::connection& db, records& next) -> result<void> {
    auto const* const known = next.terminals->find(id);
    if (known == nullptr) return refuse(refusal_code::not_found);
    auto made = *known;
    made.details.terms.features = features;
    keep(db, file_.seals(), next, std::move(made));
    return {};
  });
}

result<terminal_desk::shown> terminal_desk::invite(agency::terminal_id id, editor const& by) {
  return file_.write([&](sql::connection& db, records& next) -> result<shown> {
    auto made = TRY(theirs(next, id, by));
    auto out = shown{.text = new_token(file_.random()), .what = new_secret_of(id, "invitation")};
    made.invitation = digest_of_token(out.text);
    made.invitation_until = file_.time().now() + kInvitationLasts;
    keep(db, file_.seals(), next, std::move(made));
    return out;
  });
}

result<terminal_desk::shown> terminal_desk::renew_secret(agency::terminal_id id,
                                                         old_secret before,
                                                         editor const& by) {
  return file_.write([&](sql::connection& db, records& next) -> result<shown> {
    auto made = TRY(theirs(next, id, by));
    auto out =
        shown{.text = new_secret("ts_", file_.random()), .what = new_secret_of(id, "secret")};
    auto const now = file_.time().now();
    made.secret = replaced(std::move(made.secret), out.text, file_.seals(), secret_of(id), now,
                           end_of(before, now, *next.settings));
    keep(db, file_.seals(), next, std::move(made));
    return out;
  });
}

result<terminal_desk::enrolled> terminal_desk::enrol(std::string_view code) {
  auto const asked = digest_of_token(code);
  if (!asked) {
    return refuse(refusal_code::code_invalid);
  }
  return file_.write([&](sql::connection& db, records& next) -> result<enrolled> {
    auto const now = file_.time().now();
    auto const& all = next.terminals->terminals;
    auto const at = std::ranges::find_if(all, [&](auto const& each) {
      return each.second.invitation == asked && now < each.second.invitation_until;
    });
    if (at == all.end()) {
      return refuse(refusal_code::code_invalid);
    }
    auto made = at->second;
    auto out = enrolled{.id = made.id,
                        .secret = new_secret("ts_", file_.random()),
                        .what = new_secret_of(made.id, "secret")};
    made.secret = replaced({}, out.secret, file_.seals(), secret_of(made.id), now, now);
    made.invitation.reset();
    keep(db, file_.seals(), next, std::move(made));
    return out;
  });
}

std::optional<signing::credential> terminal_desk::credential_of(agency::terminal_id id) const {
  auto const now = file_.now();
  auto const* const known = now->terminals->find(id);
  if (known == nullptr) {
    return std::nullopt;
  }
  auto secrets = opened(known->secret, file_.seals(), secret_of(id), file_.time().now());
  secrets.resize(2);
  return signing::credential{
      .username = {},
      .secret = std::move(secrets[0]),
      .previous_secret = std::move(secrets[1]),
      .is_enabled = known->details.terms.mode != agency::terminal_mode::disabled,
      .weakest = signing::tier::raw,
      .addresses = known->details.addresses};
}

}  // namespace chepiao::offices
