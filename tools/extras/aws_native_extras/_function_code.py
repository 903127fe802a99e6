"""The code of a Lambda function or layer, from a folder."""

import inspect
import os
from collections.abc import Sequence
from typing import Any, Optional, Union

import pulumi
from pulumi_aws_native import lambda_, s3

from ._generated import BucketObject

_Source = Union[pulumi.Asset, pulumi.Archive]
_Path = Union[str, os.PathLike[str], _Source]


class CodeArgs(lambda_.LayerVersionContentArgs, lambda_.FunctionCodeArgs):  # type: ignore[misc]
    """The `code` of a function, or the `content` of a layer. Only the latter requires the bucket and the key."""


def _to_source(content: pulumi.Input[_Path]) -> pulumi.Input[_Source]:
    if isinstance(content, pulumi.Output) or inspect.isawaitable(content):
        pending: Any = content
        return pulumi.Output.from_input(pending).apply(_to_source)
    if isinstance(content, (str, os.PathLike)):
        return pulumi.FileArchive(os.fspath(content))
    return content


def function_code(
    resource_name: str,
    opts: Optional[pulumi.ResourceOptions] = None,
    *,
    bucket: Union[s3.Bucket, pulumi.Input[str]],
    path: Optional[pulumi.Input[_Path]] = None,
    source: Optional[pulumi.Input[_Source]] = None,
    exclude: Optional[pulumi.Input[Sequence[pulumi.Input[str]]]] = None,
) -> CodeArgs:
    """Uploads code as a `BucketObject`, and returns the `code` of a function or the `content` of a layer.

    Changed content gets a new key, which updates the function. The old object is deleted after that update.

    :param resource_name: The name of the `BucketObject`.
    :param opts: Its options. `protect` is not inherited, because every change of the code replaces the object.
        `delete_before_replace` is ignored, because the function still refers to the old object.
    :param bucket: A bucket in the function's region, or its name.
    :param path: A folder, or a `.zip` or `.jar` file, relative to the program. Set either this or `source`.
    :param source: An asset or archive, such as an `AssetArchive` that puts a layer's folder below `python`.
    :param exclude: The files to omit, as patterns of a `.gitignore` file, such as `.venv` or `*.pyc`.
    """
    content = source if path is None else path
    if content is None or (path is not None and source is not None):
        raise pulumi.RunError(
            f'function_code "{resource_name}" has {"neither `path` nor" if content is None else "both `path` and"} `source`; '
            "set either `path` to a folder or a zip file, or `source` to an asset or archive"
        )
    options = pulumi.ResourceOptions.merge(pulumi.ResourceOptions(protect=False), opts)
    options.delete_before_replace = None
    code = BucketObject(
        resource_name,
        options,
        bucket=bucket.id if isinstance(bucket, s3.Bucket) else bucket,
        source=_to_source(content),
        exclude=exclude,
    )
    return CodeArgs(s3_bucket=code.bucket, s3_key=code.key)
