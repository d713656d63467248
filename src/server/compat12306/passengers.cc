#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "identity/accounts/document.h"
#include "identity/accounts/personal_data.h"
#include "identity/accounts/traveller_ids.h"
#include "platform/base/service_day.h"
#include "server/common/caller.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/party.h"
#include "server/compat12306/tokens.h"
#include "server/compat12306/told.h"

// Whom an account may buy for.

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

std::string_view word_for(passenger_type type) {
  switch (type) {
    case passenger_type::adult:
      return "成人";
    case passenger_type::child:
      return "儿童";
    case passenger_type::student:
      return "学生";
    case passenger_type::disabled:
      return "残军";
  }
  std::unreachable();
}

std::string_view word_for(document_type type) {
  switch (type) {
    case document_type::resident_id:
      return "中国居民身份证";
    case document_type::passport:
      return "护照";
    case document_type::hk_macau_permit:
      return "港澳居民来往内地通行证";
    case document_type::taiwan_permit:
      return "台湾居民来往大陆通行证";
    case document_type::foreigner_residence:
      return "外国人永久居留身份证";
    case document_type::national_id:
    case document_type::none:
      return "";
  }
  std::unreachable();
}

// What a resident's card says of its owner; empty for other documents.
struct card_facts {
  std::string_view sex_code = "";
  std::string_view sex_name = "";
  std::string born = {};  // "1980-01-01 00:00:00"
};

card_facts facts_of(traveller const& who) {
  auto const born = birth_date_in(who.document, who.document_number);
  if (!born) {
    return {};
  }
  constexpr auto kSexAt = std::size_t{16};  // odd: a man
  auto const is_man = (who.document_number[kSexAt] - '0') % 2 == 1;
  auto const days = std::chrono::sys_days{*born}.time_since_epoch().count();
  auto const day = service_day{static_cast<std::int32_t>(days)};
  return {.sex_code = is_man ? "M" : "F",
          .sex_name = is_man ? "男" : "女",
          .born = to_text(day) + " 00:00:00"};
}

json::object passenger_of(std::string token, traveller const& who, std::size_t n) {
  auto const card = facts_of(who);
  auto const is_child = who.type == passenger_type::child;
  return {{"code", std::to_string(n)},
          {"passenger_name", who.name},
          {"sex_code", card.sex_code},
          {"sex_name", card.sex_name},
          {"born_date", card.born},
          {"country_code", "CN"},
          {"passenger_id_type_code", letter_of(who.document)},
          {"passenger_id_type_name", word_for(who.document)},
          {"passenger_id_no", masked(who).masked_number},
          {"passenger_type", digit_of(who.type)},
          {"passenger_flag", "0"},
          {"passenger_type_name", word_for(who.type)},
          {"mobile_no", ""},
          {"phone_no", ""},
          {"email", ""},
          {"address", ""},
          {"postalcode", ""},
          {"first_letter", ""},
          {"recordCount", ""},    // filled in when all are there
          {"total_times", "99"},  // checked, may buy
          {"index_id", std::to_string(n - 1)},
          {"gat_born_date", ""},
          {"gat_valid_date_start", ""},
          {"gat_valid_date_end", ""},
          {"gat_version", ""},
          {"passenger_uuid", token},
          {"allEncStr", std::move(token)},
          {"isAdult", is_child ? "N" : "Y"},
          {"isYongThan10", "N"},
          {"isYongThan14", "N"},
          {"isOldThan60", "N"},
          {"if_receive", "Y"},
          {"is_active", "Y"},
          {"is_buy_ticket", "N"},
          {"last_time", ""}};
}

json::array list_of(identity const& people, account_id account) {
  auto out = json::array{};
  for (auto const& [id, who] : people.personal().travellers_of(account)) {
    if (!word_for(who.document).empty()) {  // this protocol needs a document that it knows
      out.push_back(passenger_of(token_of(people.signature(), account, id), who, out.size() + 1));
    }
  }
  for (auto& each : out) {
    each.get_object()["recordCount"] = std::to_string(out.size());
  }
  return out;
}

template <typename Tell>
void with_list(desk const& d, asked const& a, reply_to reply, Tell tell) {
  auto const account = account_of(d.c.accounts, a.request());
  if (!account) {
    return reply->respond(refused(account.error()));
  }
  on_reader(d, std::move(reply), [&d, account = *account, tell](reply_to const& to) {
    to->respond(tell(list_of(d.c.accounts, account)));
  });
}

}  // namespace

// A new account knows nobody: who owns it was never asked. Clients ask again until the list has
// somebody, and show one of the two texts.
void passengers(desk const& d, asked const& a, reply_to reply) {
  with_list(d, a, std::move(reply), [&d](json::array all) {
    auto const why =
        all.empty() ? "账户中还没有乘车人，请先在 " + d.with.site.get() + "/account 添加" : std::string{};
    auto const is_there = !all.empty();
    auto data = json::object{{"notify_for_gat", ""},
                             {"isExist", is_there},
                             {"exMsg", why},
                             {"two_isOpenClick", json::array{"93", "95", "97", "99"}},
                             {"other_isOpenClick", json::array{"91", "93", "98", "99", "95", "97"}},
                             {"normal_passengers", std::move(all)},
                             {"dj_passengers", json::array{}}};
    return is_there ? told(std::move(data)) : failed(why, std::move(data));
  });
}

void passenger_pages(desk const& d, asked const& a, reply_to reply) {
  with_list(d, a, std::move(reply), [](json::array all) {
    return told(json::object{{"datas", std::move(all)}, {"flag", true}, {"pageTotal", 1}});
  });
}

void add_passenger(desk const& d, asked const& a, reply_to reply) {
  auto const account = account_of(d.c.accounts, a.request());
  if (!account) {
    return reply->respond(refused(account.error()));
  }
  auto const document = document_lettered(a["passenger_id_type_code"]);
  auto const type = type_numbered(a["passenger_type"]);
  if (!document || !type) {
    return reply->respond(failed("证件类型或旅客类型不正确"));
  }
  auto who = traveller{.name = std::string{a["passenger_name"]},
                       .document = *document,
                       .document_number = std::string{a["passenger_id_no"]},
                       .type = *type};
  if (auto const sound = d.c.accounts.validate(who, ""); !sound) {
    return reply->respond(refused(sound.error()));
  }
  d.c.accounts.personal().name_traveller(
      *account, std::move(who), personal_data::if_saved::refuse,
      [reply](result<passenger_id> const& known) {
        reply->respond(known ? told(json::object{{"flag", true}, {"message", ""}})
                             : refused(known.error()));
      });
}

}  // namespace chepiao::api::wire12306
