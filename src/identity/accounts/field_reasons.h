#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "platform/base/result.h"

// Reasons for refusing a personal field. Each is sent as `invalid_field` with its own text. They
// are rows of their own, so compare `wire_code` to recognise them as that code. No text quotes the
// input.
namespace chepiao::field_reason {

consteval refusal_row invalid(std::string_view text_zh, std::string_view text_en) {
  auto row = row_of(refusal_code::invalid_field);
  row.text_zh = text_zh;
  row.text_en = text_en;
  return row;
}

inline constexpr auto text_missing =
    invalid("此项必填，应为非空的文本", "This field is required and must be non-empty text");
inline constexpr auto text_unprintable =
    invalid("含有换行符或其他控制字符，请删除后重新输入",
            "The text contains a line break or another control character. Type it again");
inline constexpr auto text_invisible =
    invalid("只有空格或不可见字符，请重新输入",
            "The text has only spaces or invisible characters. Type it again");
inline constexpr auto text_too_long =
    invalid("最多 200 个字符，请缩短", "The text is longer than 200 characters. Shorten it");

inline constexpr auto name_invisible =
    invalid("姓名为空或只有不可见字符，请按证件填写",
            "The name is empty or has only invisible characters. Type it again");
inline constexpr auto name_unprintable =
    invalid("姓名含有换行符或其他控制字符，请重新输入",
            "The name contains a line break or another control character. Type it again");
inline constexpr auto name_too_long = invalid("姓名最多 64 个字符，请按证件机读区填写",
                                              "The name is longer than 64 characters. Enter it as "
                                              "it appears in the document's machine-readable zone");

inline constexpr auto document_type_unknown = invalid(
    "证件类型应为 resident_id、passport、national_id、"
    "hk_macau_permit、taiwan_permit 或 foreigner_residence",
    "The document type must be resident_id, passport, national_id, hk_macau_permit, taiwan_permit "
    "or foreigner_residence");
inline constexpr auto passenger_type_unknown =
    invalid("没有此票种，请从运营方提供的票种中选择",
            "This passenger type is not offered. Choose one of the operator's types");
inline constexpr auto document_number_missing =
    invalid("请填写证件号码", "Enter the document number");
inline constexpr auto resident_id_shape =
    invalid("身份证号码应为 18 位：17 位数字，加 1 位数字或 X",
            "A resident ID number has 18 characters: 17 digits, then a digit or X");
inline constexpr auto resident_id_birth_date =
    invalid("身份证号码第 7 至 14 位不是有效的出生日期，请核对",
            "Digits 7 to 14 of the resident ID number are not a valid date of birth. Check them "
            "against the card");
inline constexpr auto resident_id_check =
    invalid("身份证号码与末位校验码不符，请逐位核对",
            "The resident ID number does not match its check digit. Check it against the card");
inline constexpr auto passport_shape =
    invalid("护照号码应为 5 至 17 位英文字母或数字",
            "A passport number has 5 to 17 Latin letters or digits");
inline constexpr auto national_id_shape =
    invalid("外国身份证号码应为 5 至 17 位英文字母或数字",
            "A national ID number has 5 to 17 Latin letters or digits");
inline constexpr auto hk_macau_permit_shape =
    invalid("港澳居民来往内地通行证号码应为 H 或 M 加 8 位或 10 位数字",
            "A Hong Kong or Macao permit number is H or M followed by 8 or 10 digits");
inline constexpr auto taiwan_permit_shape =
    invalid("台湾居民来往大陆通行证号码应为 8 位数字，其后最多 4 位字母或数字",
            "A Taiwan permit number has 8 digits, followed by at most 4 letters or digits");
inline constexpr auto foreigner_residence_shape =
    invalid("外国人永久居留身份证号码应为 15 位字母或数字，或以 9 开头的 18 位",
            "A permanent residence card number has 15 letters or digits, or 18 starting with 9");

inline constexpr auto username_shape =
    invalid("用户名应为 3 至 64 位英文字母、数字、点、下划线或连字符",
            "A username must be 3 to 64 letters (A-Z), digits, dots, underscores or hyphens");
inline constexpr auto password_too_long =
    invalid("密码最多 128 个字符", "Use a password of at most 128 characters");

inline constexpr auto email_missing = invalid("请填写邮箱地址", "Enter an email address");
inline constexpr auto email_at_sign =
    invalid("邮箱地址应有且只有一个 @，如 name@example.org",
            "Enter an email address with one @, such as name@example.org");
inline constexpr auto email_space =
    invalid("邮箱地址中不能有空格", "An email address cannot contain spaces");
inline constexpr auto email_comma =
    invalid("邮箱地址中不能有逗号，是否应为句点？",
            "An email address cannot contain a comma. Did you mean a dot?");
inline constexpr auto email_local_part =
    invalid("邮箱地址 @ 之前只能用英文字母、数字和 . _ - + 等符号，句点不能在首尾或连用",
            "Before the @, use ASCII letters, digits and signs such as . _ - +, with no dot at "
            "either end or after another");
inline constexpr auto email_domain =
    invalid("邮箱地址 @ 之后应为完整的域名，如 example.org",
            "Enter a full domain name after the @, such as example.org");
inline constexpr auto email_too_long =
    invalid("邮箱地址最多 254 个字符，其中 @ 之前最多 64 个",
            "An email address has at most 254 characters, and at most 64 before the @");

inline constexpr auto phone_characters = invalid(
    "电话号码只能含数字、开头的 + 和分隔符，不能含文字或分机号",
    "A phone number has only digits, separators and a leading +, with no words or extension");
inline constexpr auto phone_too_long =
    invalid("电话号码位数过多，请只填写一个号码",
            "The phone number has too many digits. Enter one number only");
inline constexpr auto phone_country_missing =
    invalid("请填写 11 位中国大陆手机号；其他号码请加国家代码，如 +86 10 或 +44",
            "Start with the country code, such as +44, unless it is an 11-digit mainland China "
            "mobile number");
inline constexpr auto phone_not_local =
    invalid("请连同区号一起填写；国外号码请加国家代码，如 +44",
            "Enter the whole number with its area code. Start a foreign number with its country "
            "code, such as +44");
inline constexpr auto phone_country_unknown =
    invalid("没有这个国家代码，请核对 + 之后的数字",
            "This country code does not exist. Check the digits after the +");
inline constexpr auto phone_impossible =
    invalid("该国家或地区没有这样的号码，请核对是否多写或漏写了数字",
            "This is not a valid number for that country. Check for missing or extra digits");

inline constexpr auto tax_number_shape =
    invalid("税号最多 32 位，只能含英文字母、数字、连字符和点",
            "A tax number has at most 32 Latin letters, digits, hyphens and dots");
inline constexpr auto country_unknown =
    invalid("国家或地区应为 ISO 3166-1 的两位字母代码，如 CN",
            "The country must be a two-letter ISO 3166-1 code, such as CN");

}  // namespace chepiao::field_reason

namespace chepiao {

// `reason` is one of the constants above.
inline auto refuse_field(refusal_row const& reason, std::string field) {
  return refuse(refusal_id{reason}, std::move(field));
}

}  // namespace chepiao
