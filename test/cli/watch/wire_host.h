#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "cli/watch/patience.h"
#include "platform/http_client/caller.h"
#include "platform/text/form.h"
#include "test/support/manual_clock.h"

namespace chepiao::test {

// Waiting moves the clock, and costs nothing.
class quick_patience final : public upstream::patience {
 public:
  explicit quick_patience(manual_clock& time) : time_{time} {}
  bool wait(milliseconds how_long) override {
    time_.advance(how_long);
    if (meanwhile) {
      meanwhile();
    }
    return !is_over;
  }
  bool is_over = false;
  std::function<void()> meanwhile;  // something else happens

 private:
  manual_clock& time_;
};

// What orders G7 from 北京 to 武汉 and G9 from there to 深圳: "2026-11-30#00#G7#04:00#08:00# ...".
inline constexpr auto kChangeSecret = std::string_view{
    "MjAyNi0xMS0zMCMwMCNHNyMwNDowMCMwODowMCMyNDAwMDAwMEc3MEwjQkpQI1dITiMxMjowMCPljJfkuqwj5q2m"
    "5rGJIzAxIzA1I0xFRlQ3I1AyIzo6OjIwMjYtMTEtMzAjMDAjRzkjMDQ6MzAjMTM6MDAjMjQwMDAwMDBHOTBMI1dI"
    "TiNTWlEjMTc6MzAj5q2m5rGJI+a3seWcsyMwMSMwNSNMRUZUOSNQMw=="};

// A service that speaks the 12306 wire, in the shapes that were recorded of it, with one train a
// day, G1 from 北京 to 深圳, and one account; on one day there is also a way with a change. It can
// misbehave in all the ways that users complain of.
class wire_host final : public outbound::caller {
 public:
  explicit wire_host(manual_clock& time) : time_{time} {}

  struct order {
    std::string number;
    std::string day;
    bool is_paid = false;
    std::vector<std::string> trains = {"G1"};
    std::string to = "深圳北";
    std::string document = {};
    std::vector<std::string> people = {"张三"};
  };
  int seats = 0;              // really
  int shown = 0;              // beyond them: phantoms
  int kept = 0;               // for those who go on to 香港
  int for_students = 0;       // shown and sold to them alone
  int changing = 0;           // with a change in 武汉
  bool knows_changes = true;  // has pages for them
  bool sells_a_part = false;  // only the first train of them
  bool takes_nothing_back = false;
  bool shows_letters = false;  // before an order
  std::string letter = "G";
  bool needs_message = false;
  bool loses_answers = false;  // to whoever asks for an order
  bool has_waitlist = false;
  bool is_busy = false;    // with the orders it was asked for
  bool is_scanned = true;  // its code, at the second look
  instant opens{};         // speaks of no trains before
  std::string station = "北京南";
  std::string leaves = "09:00";
  std::string delay;  // as chepiao lists it: "delay:25"
  bool is_cancelled = false;
  std::string refusal;  // of every order
  std::string passengers =
      R"([{"passenger_name":"张三","passenger_id_type_code":"1","passenger_id_no":"1101***********011",)"
      R"("passenger_type":"1","mobile_no":"138****8000","allEncStr":"aa"}])";
  std::string series = "E";  // its orders' numbers begin so
  std::string places;        // that were wished for with the last order: "1A 000"
  std::vector<order> orders;
  std::vector<std::string> waiting;
  std::vector<order> others_waiting;  // waitlist requests that the client did not make
  std::string waiting_since = "9999";  // the day of every request, by which chepiao lists them
  bool lists_waiting = true;
  std::map<std::string, int> asked;  // how often, by path
  std::vector<instant> searched_at;

  // What the next requests get instead of an answer.
  using misbehaviour = std::function<std::expected<outbound::answer, outbound::no_answer>()>;
  std::deque<misbehaviour> next;
  void answers(int status,
               std::string body = {},
               std::vector<std::pair<std::string, std::string>> headers = {}) {
    next.push_back(
        [=] { return outbound::answer{.status = status, .headers = headers, .body = body}; });
  }
  void is_silent() {
    next.push_back([] { return std::unexpected{outbound::no_answer::timed_out}; });
  }

  void send(outbound::call call, on_answer done) override {
    auto const path = path_of(call.url);
    ++asked[path];
    if (path.starts_with("/otn/leftTicket/query")) {
      searched_at.push_back(time_.now());
    }
    if (!next.empty()) {
      auto const misbehave = next.front();
      next.pop_front();
      return done(misbehave());
    }
    auto const form = from_form(call.method == "GET" ? query_of(call.url) : call.body)
                          .value_or(std::map<std::string, std::string>{});
    done(answer(path, form));
  }

 private:
  using fields = std::map<std::string, std::string>;
  using told = std::expected<outbound::answer, outbound::no_answer>;
  static constexpr auto kForStudents = std::string_view{"0X00"};

  static std::string path_of(std::string const& url) {
    auto const at = url.find('/', std::string_view{"https://"}.size());
    return url.substr(at, url.find('?') - at);
  }
  static std::string query_of(std::string const& url) {
    auto const at = url.find('?');
    return at == std::string::npos ? "" : url.substr(at + 1);
  }
  static outbound::answer plain(std::string body) {
    return {
        .status = 200, .headers = {{"content-type", "application/json"}}, .body = std::move(body)};
  }
  static outbound::answer data(std::string_view what) {
    return plain(
        fmt::format(R"({{"status":true,"httpstatus":200,"data":{},"messages":[]}})", what));
  }
  static outbound::answer no(std::string_view why) {
    return plain(
        fmt::format(R"({{"status":false,"httpstatus":200,"data":null,"messages":["{}"]}})", why));
  }

  std::string row(fields const& form) const {
    auto const& to = form.at("leftTicketDTO.to_station");
    auto f = std::vector<std::string>(57);
    auto const left = to != "SZQ"                                ? kept
                      : form.at("purpose_codes") == kForStudents ? for_students
                                                                 : seats + shown;
    f[0] = "se%63ret";
    f[1] = is_cancelled ? "列车停运" : "预订";
    f[2] = "24000000G10L";
    f[3] = "G1";
    f[4] = f[6] = station == "清河" ? "QIP" : "BJP";
    f[5] = f[7] = to;
    f[8] = leaves;
    f[9] = "17:40";
    f[10] = "08:40";
    f[11] = left > 0 ? "Y" : "N";
    f[13] = form.at("leftTicketDTO.train_date");
    f[15] = "P2";
    f[30] = left > 20 ? "有" : left > 0 ? std::to_string(left) : "无";
    f[31] = "无";
    f[37] = has_waitlist ? "1" : "0";
    f[39] = "M087800000O049400005";
    f[50] = delay;
    return fmt::format("{}", fmt::join(f, "|"));
  }

  std::string order_json(order const& o) const {
    auto tickets = std::vector<std::string>{};
    for (auto const& train : o.trains) {
      for (auto const& name : o.people) {
        tickets.push_back(fmt::format(
            R"({{"stationTrainDTO":{{"station_train_code":"{}","from_station_name":"{}","to_station_name":"{}"}},)"
            R"("seat_type_name":"二等座","passengerDTO":{{"passenger_name":"{}","passenger_id_no":"{}"}},"start_train_date_page":"{} {}","ticket_status_name":"{}"}})",
            train, train == "G9" ? "武汉" : station, train == "G7" ? "武汉" : o.to, name,
            o.document, o.day, train == "G9" ? "13:00" : leaves, o.is_paid ? "已支付" : "待支付"));
      }
    }
    return fmt::format(R"({{"sequence_no":"{}","tickets":[{}]}})", o.number,
                       fmt::join(tickets, ","));
  }
  std::string orders_json(bool paid) const {
    auto out = std::vector<std::string>{};
    for (auto const& each : orders) {
      if (each.is_paid == paid) {
        out.push_back(order_json(each));
      }
    }
    return fmt::format("[{}]", fmt::join(out, ","));
  }
  bool has_unpaid() const {
    return std::ranges::any_of(orders, [](order const& o) { return !o.is_paid; });
  }

  told answer(std::string const& path, fields const& form) {
    auto const page = pages(path);
    return page                             ? told{*page}
           : path.starts_with("/passport/") ? sign_in(path, form)
                                            : steps(path, form);
  }

  std::optional<outbound::answer> pages(std::string const& path) const {
    if (path == "/solve") {  // somebody's own, elsewhere
      return plain(R"({"randCode":"123456"})");
    }
    if (path == "/otn/leftTicket/init") {
      return plain("<script>\nvar CLeftTicketUrl = 'leftTicket/query" + letter + "';\n</script>");
    }
    if (path == "/otn/resources/js/framework/station_name.js") {
      return plain(
          "var station_names "
          "='@bjb|北京|BJP|beijing|bj|0||北京@szq|深圳|SZQ|shenzhen|sz|1@xg|香港|XJA|xianggang|xg|"
          "2@wh|"
          "武汉|WHN|wuhan|wh|3@qhe|清河|QIP|qinghe|qh|4||北京';");
    }
    if (path == "/otn/lcQuery/init" && knows_changes) {
      return plain("<script>\n var lc_search_url = '/lcquery/queryG';\n</script>");
    }
    if (path == "/otn/passcodeNew/getPassCodeNew") {
      return plain("\x89PNG letters");
    }
    if (path == "/otn/confirmPassenger/initDc" || path == "/otn/lcConfirmPassenger/initLc") {
      return plain(
          "<script>\nvar globalRepeatSubmitToken = '0123456789abcdef0123456789abcdef';\n"
          "var "
          "ticketInfoForPassengerForm={'purpose_codes':'00','key_check_isChange':'K','"
          "leftTicketStr':'L',"
          "'queryLeftTicketRequestDTO':{'train_no':'24000000G10L'},'train_location':'P2'};\n</"
          "script>");
    }
    return std::nullopt;
  }

  outbound::answer sign_in(std::string const& path, fields const& form) {
    if (path.ends_with("create-qr64")) {
      return plain(R"({"image":"iVBORw==","result_code":"0","uuid":"u1"})");
    }
    if (path.ends_with("checkqr")) {
      looks_ = is_scanned ? (looks_ + 1) % 3 : 1;
      auto out = plain(fmt::format(R"({{"result_code":"{}"}})", looks_ == 0 ? 2 : looks_ - 1));
      out.headers.emplace_back("set-cookie", "uamtk=U; Path=/passport");
      return out;
    }
    if (path.ends_with("checkLoginVerify")) {
      return plain(
          fmt::format(R"({{"result_code":0,"login_check_code":"{}"}})", needs_message ? 3 : 0));
    }
    if (path.ends_with("/login")) {
      auto const is_proven =
          !needs_message || (form.contains("randCode") && form.at("randCode") == "123456");
      return plain(is_proven ? R"({"result_code":0,"uamtk":"U"})"
                             : R"({"result_code":5,"result_message":"验证码错误"})");
    }
    return plain(R"({"result_code":0,"newapptk":"T","apptk":null})");
  }

  told steps(std::string const& path, fields const& form) {
    if (path.starts_with("/otn/leftTicket/query")) {
      return path.ends_with("query" + letter) && time_.now() >= opens
                 ? told{data(fmt::format(R"({{"result":["{}"],"flag":"1"}})", row(form)))}
                 : told{outbound::answer{
                       .status = 302,
                       .headers = {{"location",
                                    "https://www.12306.cn/mormhweb/logFiles/error.html"}},
                       .body = {}}};
    }
    if (path == "/otn/czxx/queryByTrainNo") {
      return data(fmt::format(
          R"({{"data":[{{"station_name":"{}"}},{{"station_name":"深圳"}},{{"station_name":"香港"}}]}})",
          station == "清河" ? station : "北京"));
    }
    if (path == "/otn/uamauthclient") {
      auto out = plain(R"({"result_code":0,"apptk":"T","username":"张三"})");
      out.headers.emplace_back("set-cookie", "tk=T; Path=/otn");
      is_signed_in_ = true;
      return out;
    }
    if (path == "/otn/login/conf") {
      return data(fmt::format(R"({{"is_login":"{}"}})", is_signed_in_ ? "Y" : "N"));
    }
    if (path.ends_with("getPassengerDTOs")) {
      return data(fmt::format(R"({{"normal_passengers":{}}})", passengers));
    }
    return path.contains("afterNate")          ? wait_steps(path, form)
           : path.starts_with("/lcquery/")     ? changes(form)
           : path.starts_with("/otn/lcQuery/") ? choose_change(form)
                                               : order_steps(path, form);
  }

  told changes(fields const& form) const {
    if (changing == 0 || form.at("train_date") != "2026-11-30") {
      return plain(R"({"data":"","status":false,"errorMsg":"没有查到中转","httpstatus":200})");
    }
    constexpr auto kTrain =
        R"({{"station_train_code":"{}","ze_num":"{}","zy_num":"无","swz_num":"--","yp_info":"O025000005"}})";
    return data(fmt::format(
        R"({{"flag":true,"result_index":1,"can_query":"N","middleList":[{{"all_lishi":"9小时30分钟","start_time":"08:00",)"
        R"("from_station_code":"BJP","end_station_code":"SZQ","scretstr":"{}","fullList":[{},{}]}}]}})",
        escaped(kChangeSecret), fmt::format(kTrain, "G7", changing),
        fmt::format(kTrain, "G9", "有")));
  }

  told choose_change(fields const& form) {
    if (!knows_changes) {
      return outbound::answer{.status = 404, .headers = {}, .body = {}};
    }
    day_ = "2026-11-30";
    to_ = "深圳北";
    return has_unpaid()                            ? no("您还有未处理的订单")
           : form.at("secretStr") == kChangeSecret ? data(R"("N")")
                                                   : no("非法请求");
  }

  told order_steps(std::string const& path, fields const& form) {
    if (path.ends_with("submitOrderRequest")) {
      day_ = form.at("train_date");
      to_ = form.at("query_to_station_name");
      is_student_ = form.at("purpose_codes") == kForStudents;
      return has_unpaid() ? no("您还有未处理的订单，请您到<a href='x'>[未完成订单]</a>进行处理!")
             : form.at("secretStr") != "secret" ? no("非法请求")
                                                : data(R"("0")");
    }
    if (path.ends_with("checkOrderInfo")) {
      return data(
          fmt::format(R"({{"submitStatus":true,"ifShowPassCode":"{}","ifShowPassCodeTime":"1"}})",
                      shows_letters ? "Y" : "N"));
    }
    if (path.ends_with("getQueueCount")) {
      return data(
          fmt::format(R"({{"ticket":"{},0","op_2":"false","countT":"0"}})",
                      path.contains("/lc") ? changing : seats + shown + kept + for_students));
    }
    if (path.ends_with("ForQueue")) {
      auto const is_read = !shows_letters || form.at("randCode") == "123456";
      places = form.at("choose_seats") + ' ' + form.at("seatDetailType");
      return !is_read ? data(R"({"submitStatus":false,"errMsg":"验证码错误"})")
             : path.ends_with("confirmLCForQueue") ? confirm_change(form)
                                                   : confirm(form.at("passengerTicketStr"));
    }
    if (path.ends_with("cancelNoCompleteMyOrder")) {
      auto const number = form.at("sequence_no");
      if (!takes_nothing_back) {
        std::erase_if(orders, [&](order const& o) { return o.number == number; });
      }
      return takes_nothing_back ? no("取消失败") : data(R"({"existError":"N"})");
    }
    if (path.ends_with("queryOrderWaitTime")) {
      return data(fmt::format(R"({{"waitTime":-1,"orderId":"{}"}})", orders.back().number));
    }
    if (path.ends_with("queryMyOrderNoComplete")) {
      return is_busy ? data(R"({"orderCacheDTO":{"waitTime":60}})")
                     : data(fmt::format(R"({{"orderDBList":{}}})", orders_json(false)));
    }
    return data(fmt::format(R"({{"OrderDTODataList":{}}})", orders_json(true)));
  }

  told confirm(std::string const& tickets) {
    if (!refusal.empty()) {
      return data(fmt::format(R"({{"submitStatus":false,"errMsg":"{}"}})", refusal));
    }
    auto& left = is_student_ ? for_students : seats > 0 ? seats : kept;
    if (left == 0) {
      return data(R"({"submitStatus":false,"errMsg":"余票不足！"})");
    }
    auto people = std::vector<std::string>{"张三", "李四"};
    std::erase_if(people, [&](std::string const& name) { return !tickets.contains(name); });
    left -= static_cast<int>(people.size());
    auto out = ordered({"G1"});
    orders.back().people = std::move(people);
    return out;
  }

  told confirm_change(fields const& form) {
    auto const is_right =
        form.at("passengerTicketStr") == ",0,1,张三,1,1101***********011,138****8000,N,aa" &&
        form.at("oldPassengerStr") ==
            "G7,O,二等座,20261130,BJP,WHN#G9,O,二等座,20261130,WHN,SZQ#" &&
        form.at("leftTicketStr") == "LEFT7" && form.at("choose_seats") == "G7_*#G9_*#";
    if (!is_right || changing == 0) {
      return data(fmt::format(R"({{"submitStatus":false,"errMsg":"{}"}})",
                              is_right ? "余票不足！" : "非法请求"));
    }
    --changing;
    return ordered(sells_a_part ? std::vector<std::string>{"G7"}
                                : std::vector<std::string>{"G7", "G9"});
  }

  told ordered(std::vector<std::string> trains) {
    ++made_;
    orders.push_back({.number = fmt::format("{}{}", series, made_),
                      .day = day_,
                      .trains = std::move(trains),
                      .to = to_});
    return loses_answers ? told{std::unexpected{outbound::no_answer::timed_out}}
                         : told{data(R"({"submitStatus":true,"isAsync":"1"})")};
  }

  told waitlist(fields const& form) const {
    auto out = std::vector<std::string>(waiting.empty() ? 0 : 1, R"({"reserve_no":"H1"})");
    for (auto const& each : others_waiting) {
      out.push_back(fmt::format(
          R"({{"reserve_no":"{}","passengers":[{{"passenger_name":"{}"}}],"needs":[{{"board_train_code":"G1",)"
          R"("from_station_name":"{}","to_station_name":"{}","train_date":"{}","start_time":"{}"}}]}})",
          each.number, each.people.front(), station, each.to, each.day, leaves));
    }
    out.resize(form.at("query_start_date") <= waiting_since ? out.size() : 0);
    return lists_waiting ? data(fmt::format(R"({{"list":[{}]}})", fmt::join(out, ",")))
                         : outbound::answer{.status = 404, .headers = {}, .body = {}};
  }

  told wait_steps(std::string const& path, fields const& form) {
    if (path.ends_with("confirmHB")) {
      waiting.emplace_back("H1");
    }
    if (path.ends_with("cancelNotComplete")) {
      waiting.clear();
    }
    if (path.ends_with("queryUnHonourHOrder")) {
      return waitlist(form);
    }
    return data(
        R"({"face_flag":true,"flag":true,"jzdhDateE":"2026-11-30","jzdhHourE":"06:00","status":1,"reserve_no":"H1"})");
  }

  manual_clock& time_;
  bool is_signed_in_ = false;
  int looks_ = 0;
  int made_ = 0;
  std::string day_;
  std::string to_;
  bool is_student_ = false;
};

}  // namespace chepiao::test
