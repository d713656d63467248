#include <string>

#include <gtest/gtest.h>

#include "agency/signing/parameters.h"
#include "test/agency/signing/request_text.h"

namespace chepiao::signing::test {
namespace {

std::string value_in(std::string const& json) {
  auto const given = read_json("{\"a\":" + json + "}");
  return given ? given->at("a") : std::string{row_of(given.error().code).wire_code};
}

TEST(value, is_signed_as_it_was_written) {
  struct {
    char const* json;
    char const* text;
  } const rows[] = {
      {"1", "1"},
      {"1.0", "1.0"},
      {"-0", "-0"},
      {"1E+2", "1E+2"},
      {"0.10000000000000000000000000001", "0.10000000000000000000000000001"},
      {"123456789012345678901234567890", "123456789012345678901234567890"},
      {"true", "true"},
      {"false", "false"},
      {"null", ""},
      {R"("")", ""},
      {R"("\u5f20\n")", "张\n"},
      {R"("\ud83d\ude04")", "😄"},
      {"{ }", "{}"},
      {"[ ]", "[]"},
      {R"({"b" : 1.50 , "a" : [ null , true , "" ]})", R"({"a":[null,true,""],"b":1.50})"},
      {R"({"é":1,"z":2,"Z":3,"\ud83d\ude04":4,"\uffee":5})", R"({"Z":3,"z":2,"é":1,"￮":5,"😄":4})"},
      {R"(["\u0022\u005c\/\b\f\n\r\t\u0001\u001F\u007f\u2028"])",
       "[\"\\\"\\\\/\\b\\f\\n\\r\\t\\u0001\\u001f\x7F\u2028\"]"},
  };
  for (auto const& row : rows) {
    EXPECT_EQ(value_in(row.json), row.text) << row.json;
  }
}

TEST(value, that_is_no_json_is_refused) {
  for (auto const* bad :
       {"", "01", "1.", ".5", "+1", "NaN", "tru", "'a'", "\"\\ud83d\"", "\"\xFF\"", "\"\n\"",
        "[1,]", "{\"b\":1,}", "1 /* one */", "1,\"b\"", "[[[[[[[[1]]]]]]]]"}) {
    EXPECT_EQ(value_in(bad), "malformed_json") << bad;
  }
  EXPECT_EQ(value_in("[[[[[[[1]]]]]]]"), "[[[[[[[1]]]]]]]");
}

TEST(request, says_the_same_in_json_form_and_query) {
  auto const json = request_text{"POST /a\n\n{\"from\":\"北京 & 南\",\"n\":1.0,\"no\":null}"};
  auto const form = request_text{
      "POST /a\ncontent-type: Application/X-WWW-form-urlencoded ; "
      "charset=utf-8\n\nn=1.0&from=%E5%8C%97%E4%BA%AC+%26%20%E5%8D%97"};
  auto const query = request_text{"GET /a?from=%E5%8C%97%E4%BA%AC+%26+%E5%8D%97&n=1.0"};
  auto const split = request_text{"POST /a?n=1.0\n\n{\"from\":\"北京 & 南\"}"};
  auto const wanted = business_parameters(read_parameters(json.call()).value());
  EXPECT_EQ(wanted, (parameters{{"from", "北京 & 南"}, {"n", "1.0"}}));
  for (auto const* other : {&form, &query, &split}) {
    EXPECT_EQ(read_parameters(other->call()).value(), wanted);
  }
}

TEST(request, is_bounded) {
  auto const of_size = [](std::size_t fields) {
    auto text = std::string{};
    for (auto i = std::size_t{0}; i < fields; ++i) {
      text += (i == 0 ? "{\"a" : ",\"a") + std::to_string(i) + "\":1";
    }
    return text + "}";
  };
  EXPECT_TRUE(read_json(of_size(kParametersMax)));
  EXPECT_EQ(read_json(of_size(kParametersMax + 1)).error().code, refusal_code::invalid_field);
  auto const longest = "{\"a\":\"" + std::string(kBodyMax - 8, 'x') + "\"}";
  EXPECT_TRUE(read_json(longest));
  EXPECT_EQ(read_json(longest + " ").error().code, refusal_code::body_too_large);
  EXPECT_TRUE(read_json("{\"" + std::string(kNameMax, 'n') + "\":1}"));
  EXPECT_FALSE(read_json("{\"" + std::string(kNameMax + 1, 'n') + "\":1}"));
}

TEST(request, without_a_body_says_what_its_query_does) {
  EXPECT_EQ(read_parameters(request_text{"GET /a"}.call()).value(), parameters{});
  auto const upload =
      request_text{"PUT /a?offset=7\ncontent-type: application/octet-stream\n\n{\"a\":1}"};
  EXPECT_EQ(read_parameters(upload.call()).value(), (parameters{{"offset", "7"}}));
}

TEST(request, is_the_same_signed_anew) {
  auto const first = parameters{
      {"requestId", "r1"}, {"sign", "x"}, {"timestamp", "1"}, {"callbackUrl", "u"}, {"pnr", "P"}};
  auto const again =
      parameters{{"requestId", "r1"}, {"sign", "y"}, {"timestamp", "2"}, {"pnr", "P"}, {"to", ""}};
  EXPECT_EQ(business_parameters(first), business_parameters(again));
}

TEST(target, is_written_as_a_client_writes_it) {
  EXPECT_EQ(target_of("/api/v1/tasks", {}), "/api/v1/tasks");
  EXPECT_EQ(target_of("/a b/张",
                      std::vector<std::pair<std::string, std::string>>{{"t", "a:b/c"}, {"u", ""}}),
            "/a%20b/%E5%BC%A0?t=a%3Ab%2Fc&u=");
}

}  // namespace
}  // namespace chepiao::signing::test
